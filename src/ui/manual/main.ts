// The manual's search, whose results take the article's place. `src/tools/manual` writes the HTML.
import './manual.css'
import MiniSearch, { type SearchResult } from 'minisearch'

/** A section of a page. Its `id` is its URL, relative to the manual's root. */
type SearchEntry = Readonly<Record<'id' | 'title' | 'text', string>>

const RESULTS_MAX = 20
const EXCERPT_WORDS = 30

const input = document.querySelector('input')!
const status = document.getElementById('search-status')!
const list = document.getElementById('search-results')!
const urlOf = (path: string) =>
  new URL(path, document.querySelector<HTMLAnchorElement>('#home')!.href).href
let loadingIndex: Promise<MiniSearch<SearchEntry>> | undefined

async function loadIndex(): Promise<MiniSearch<SearchEntry>> {
  status.textContent = 'Searching…'
  const fields = ['title', 'text']
  const index = new MiniSearch<SearchEntry>({
    fields,
    storeFields: fields,
    searchOptions: {
      prefix: (term) => term.length > 2,
      fuzzy: (term) => term.length > 4 && 1,
      boost: { title: 3 },
      // Most readers want a guide, and few want the developers' pages.
      boostDocument: (id) => (/^(use|teach)\//.test(id) ? 2 : id.startsWith('develop/') ? 0.5 : 1),
    },
  })
  index.addAll(await (await fetch(urlOf('search.json'))).json())
  return index
}

function element<Tag extends 'li' | 'a' | 'p' | 'mark'>(tag: Tag, ...children: (Node | string)[]) {
  const created = document.createElement(tag)
  created.append(...children)
  return created
}

function renderResult({ id, title, text, terms }: SearchResult): HTMLElement {
  const words = String(text).split(/\s+/)
  const isMatch = (word: string) =>
    word.split(/\W/).some((part) => terms.includes(part.toLowerCase()))
  const start = Math.max(0, words.findIndex(isMatch) - EXCERPT_WORDS / 3)
  const excerpt = words
    .slice(start, start + EXCERPT_WORDS)
    .flatMap((word) => [isMatch(word) ? element('mark', word) : word, ' '])
  const link = Object.assign(element('a', title), { href: urlOf(id) })
  return element('li', link, element('p', start > 0 ? '… ' : '', ...excerpt, '…'))
}

function show(text: string, results: readonly SearchResult[] = []): void {
  status.textContent = text
  list.replaceChildren(...results.slice(0, RESULTS_MAX).map(renderResult))
}

async function search(): Promise<void> {
  loadingIndex ??= loadIndex()
  const index = await loadingIndex.catch(() => (loadingIndex = undefined))
  const query = input.value.trim()
  if (!query) return show('')
  if (!index) return show("The search couldn't be loaded. Check your connection, and type again.")
  const results = index.search(query)
  show(`${results.length > 0 ? 'The best matches for' : 'Nothing matches'} “${query}”`, results)
  scrollTo(0, 0)
}

const current = document.querySelector<HTMLElement>('nav [aria-current]')
current?.closest('nav')?.scrollTo(0, current.offsetTop - innerHeight / 2)

input.addEventListener('input', search)
input.form?.addEventListener('submit', (event) => {
  event.preventDefault()
  void search().then(() => list.querySelector('a')?.focus())
})
// A link within this page needs the article back.
addEventListener('click', ({ target }) => {
  if ((target as Element).closest('a')?.pathname !== location.pathname) return
  input.value = ''
  show('')
})
