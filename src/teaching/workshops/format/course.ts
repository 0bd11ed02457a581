// Reads a folder of Markdown pages.

import { OpenError } from '#engine/import-export/app/limits'
import { baseName, isBelow, isVendored, parentOf } from '#engine/import-export/app/paths'
import { compareNaturally } from '#engine/std/natural-order'
import { isMarkdown, readTextOrNone } from './files'
import { linkedFiles } from './links'
import type { Workshop, WorkshopFiles } from './workshop'

const indexPage = /(^|\/)(readme|_?index)\.\w+$/i
const housekeeping =
  /^(agents|changelog|claude|code.of.conduct|contribut(ing|ors)|licen[cs]e|notice)\./i
const titleField = /^(?:---|\+\+\+)\n(?:.*\n){0,20}?title ?[:=] *(?! )["']?(.*?)["']?\n/
const heading = /^(?:#{1,3} +|<h[12]\b[^>]*>|(?=.+\n={3}))(.+)/m
const titleLengthMax = 100

/** `order` replaces the order of the links. Throws an `OpenError` if there is no page. */
export function readCourse(source: WorkshopFiles, order = orderPages(source)): Workshop {
  if (order.length === 0)
    throw new OpenError(
      'It has no Markdown file and no index.json. Open the folder with the instructions.',
    )
  const texts = order.map((path) => readTextOrNone(source, path))
  const titles = order.map((path, index) => titleOf(path, texts[index]!))
  // Many courses give every page the same heading, or call several "Solution".
  const pages = order.map((path, index) => {
    const title = titles[index]!
    const isShared = titles.indexOf(title) !== titles.lastIndexOf(title)
    return { path, title: isShared && index > 0 ? `${title} (${shortPath(path)})` : title }
  })
  const title = pages.length === 1 || indexPage.test(order[0]!) ? titles[0]! : source.name
  return { ...source, title, preset: presetOf(texts), pages, assets: [] }
}

/** A course for minikube may use kind in one chapter, which then replaces the cluster. */
function presetOf(texts: readonly string[]): string {
  const count = (pattern: RegExp) => texts.filter((text) => pattern.test(text)).length
  const kind = count(/kind create cluster/)
  const minikube = count(/minikube (addons|docker-env|image|ip|service|ssh|tunnel)\b/)
  if (kind > 0 && minikube <= 2 * kind) return 'kind'
  // On these clusters `localhost` is a node, as it is on the preset `killercoda`.
  const isLocal = count(/docker.(for.)?(desktop|mac)|rancher.desktop|k3s|microk8s|orbstack/i) > 0
  const local = texts.filter(callsLocalNodePort).length
  return local > 0 && local + Number(isLocal) > minikube ? 'killercoda' : 'minikube'
}

/** `localhost:30080` or `localhost:$NODE_PORT`, unless the page forwards or publishes that port. */
const callsLocalNodePort = (text: string): boolean =>
  [
    ...new Set(text.match(/(?<=(localhost|127\.0\.0\.1):)(3[0-2]\d{3}\b|[$<{[]{1,2}node.?port)/gi)),
  ].some((port) => !text.includes(` ${port}:`))

const shortPath = (path: string): string =>
  indexPage.test(path) && parentOf(path) ? parentOf(path) : path.replace(/\.\w+$/, '')

/** A link from one numbered chapter to another says nothing about their order. */
const isCrossReference = (from: string, to: string): boolean =>
  [from, to].every((path) => /\d(?<!k[38])/i.test(path)) && !isBelow(to, shortPath(from))

/** Each page is followed by the pages that it is the first to link to. The rest come by name. */
function orderPages(source: WorkshopFiles): readonly string[] {
  const sortKey = (path: string) => path.replace(indexPage, '$1')
  const all = [...source.files.keys()]
    .filter((path) => isMarkdown(path) && !housekeeping.test(baseName(path)))
    .filter((path) => !isVendored(path, '') && !/(^|\/)(\.|_includes\/)/.test(path))
    .sort((a, b) => compareNaturally(sortKey(a), sortKey(b)))
  const unplaced = new Set(all)
  const order: string[] = []
  for (const first of all) {
    const stack = unplaced.delete(first) ? [first] : []
    for (let path = stack.pop(); path; path = stack.pop()) {
      order.push(path)
      const linked = linkedFiles(source, path, readTextOrNone(source, path)).filter(
        (other) => !isCrossReference(path, other),
      )
      stack.push(...linked.filter((other) => unplaced.delete(other)).reverse())
    }
  }
  return order
}

function titleOf(path: string, text: string): string {
  const [head = ''] = text.slice(0, 5_000).split('```')
  const [, title = ''] = titleField.exec(head) ?? heading.exec(head) ?? []
  const plain = title
    .replace(/!\[[^\]]*\]|\]?\((?:https?:|[.#/])[^)]*\)|<[^>]*>|[*`[\]]|#+$/g, '')
    .trim()
  return plain.slice(0, titleLengthMax) || baseName(shortPath(path))
}
