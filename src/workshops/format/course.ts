// Reads a folder of Markdown pages.
import { compareNaturally } from '../../std/natural-order'
import { OpenError } from '../../transfer/app/limits'
import { baseName, isVendored, parentOf } from '../../transfer/app/paths'
import { isMarkdown, readTextOrNone } from './files'
import { linkedFiles } from './links'
import type { Workshop, WorkshopFiles, WorkshopPage } from './workshop'

const indexPage = /(^|\/)(readme|_?index)\.\w+$/i
const housekeeping =
  /^(agents|changelog|claude|code.of.conduct|contribut(ing|ors)|licen[cs]e|notice)\./i
const titleLengthMax = 100

/** `order` replaces the order of the links. Throws an `OpenError` if there is no page. */
export function readCourse(source: WorkshopFiles, order = orderPages(source)): Workshop {
  if (order.length === 0)
    throw new OpenError(
      'It has no Markdown file and no index.json. Open the folder with the instructions.',
    )
  const texts = order.map((path) => readTextOrNone(source, path))
  const pages = order.map(
    (path, index): WorkshopPage => ({ path, title: titleOf(path, texts[index]!) }),
  )
  const preset = texts.some((text) => text.includes('kind create cluster')) ? 'kind' : 'minikube'
  const title = pages.length === 1 || indexPage.test(order[0]!) ? pages[0]!.title : source.name
  return { ...source, title, preset, pages, assets: [] }
}

/** Each page is followed by the pages that it is the first to link to. The rest come by name. */
function orderPages(source: WorkshopFiles): readonly string[] {
  const sortKey = (path: string) => path.replace(indexPage, '$1')
  const all = [...source.files.keys()]
    .filter((path) => isMarkdown(path) && !housekeeping.test(baseName(path)))
    .filter((path) => !isVendored(path, '') && !/(^|\/)\./.test(path))
    .sort((a, b) => compareNaturally(sortKey(a), sortKey(b)))
  const unplaced = new Set(all)
  const order: string[] = []
  for (const first of all) {
    const stack = unplaced.delete(first) ? [first] : []
    for (let path = stack.pop(); path; path = stack.pop()) {
      order.push(path)
      const linked = linkedFiles(source, path, readTextOrNone(source, path))
      stack.push(...linked.filter((other) => unplaced.delete(other)).reverse())
    }
  }
  return order
}

function titleOf(path: string, text: string): string {
  const [head = ''] = text.slice(0, 5_000).split('```')
  const [, title = ''] =
    /^(?:---|\+\+\+)\n(?:.*\n){0,20}?title ?[:=] *["']?(.*?)["']?\n/.exec(head) ??
    /^(?:#{1,3} +|<h[12]\b[^>]*>|(?=.+\n={3}))(.+)/m.exec(head) ??
    []
  const plain = title
    .replace(/!\[[^\]]*\]|\]?\((?:https?:|[.#/])[^)]*\)|<[^>]*>|[*`[\]]|#+$/g, '')
    .trim()
  const name = indexPage.test(path) && parentOf(path) ? parentOf(path) : path.replace(/\.\w+$/, '')
  return plain.slice(0, titleLengthMax) || baseName(name)
}
