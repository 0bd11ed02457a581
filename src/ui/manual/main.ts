// The manual's search, whose results take the article's place. `src/tools/manual` writes the HTML.
import './manual.css'
import { AnswerSearch } from '#teaching/lessons/search/answer-search'
import type { Answer } from '#teaching/lessons/search/search-index'

const RESULTS_MAX = 20

const input = document.querySelector('input')!
const status = document.getElementById('search-status')!
const list = document.getElementById('search-results')!
const urlOf = (path: string) =>
  new URL(path, document.querySelector<HTMLAnchorElement>('#home')!.href).href
let loadingIndex: Promise<AnswerSearch> | undefined

async function loadIndex(): Promise<AnswerSearch> {
  status.textContent = 'Searching…'
  return new AnswerSearch(await (await fetch(urlOf('search.json'))).json())
}

function element<Tag extends 'li' | 'a' | 'p'>(tag: Tag, ...children: (Node | string)[]) {
  const created = document.createElement(tag)
  created.append(...children)
  return created
}

function renderResult({ id, title, summary }: Answer): HTMLElement {
  const link = Object.assign(element('a', title), { href: urlOf(id) })
  return element('li', link, element('p', summary))
}

function show(text: string, results: readonly Answer[] = []): void {
  status.textContent = text
  list.replaceChildren(...results.slice(0, RESULTS_MAX).map(renderResult))
}

async function search(): Promise<void> {
  loadingIndex ??= loadIndex()
  const index = await loadingIndex.catch(() => (loadingIndex = undefined))
  const query = input.value.trim()
  if (!query) return show('')
  if (!index) return show("The search couldn't be loaded. Check your connection, and type again.")
  const results = index.find(query).answers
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
