// On a translated page, the document holds copies of React's text nodes, which a translator can
// change in any way. The originals return only while React writes to their element.
import { splitAtVerbatim, VERBATIM_SELECTOR } from './verbatim'

/** Elements whose text isn't copied: translators skip them, or they can't hold a `<span>`. */
const SKIPPED_SELECTOR = '[translate="no"], svg, style, textarea'
/** Text stays in English after this many changes in a row, because each translation takes time. */
const CHANGES_MAX = 3
/** A pause of this length, in real milliseconds, ends a row of changes. */
const PAUSE_MS = 1500

/** A child that React gave an element. */
interface Original {
  readonly node: ChildNode
  /** Null for an element. Kept outside the node, which a pending translation may overwrite. */
  text: string | null
}

interface Copy {
  readonly originals: readonly Original[]
  /** The text outside `verbatimSpans`, as `wordingOf` returns it. */
  readonly wording: string
  readonly verbatimSpans: readonly HTMLElement[]
}

const copies = new WeakMap<Node, Copy>()
/** The element of each `Original`. */
const owners = new WeakMap<Node, Element>()
const recentChanges = new WeakMap<Node, { count: number; timer: ReturnType<typeof setTimeout> }>()
/** The elements that React has written to, and the nodes that it has inserted, in this task. */
const pending = { written: new Set<Element>(), inserted: new Set<Node>() }

/** Whether React created the node. False for an element's only text, which React doesn't hold. */
export function isReactNode(node: Node): boolean {
  return Object.keys(node).some((key) => key.startsWith('__reactFiber$'))
}

/** Returns the element that React put the node in. Undefined unless that element shows a copy. */
export function ownerOf(node: Node): Element | undefined {
  return owners.get(node)
}

/** Restores the element's children, and copies its text again once React has finished. */
export function beforeWrite(element: Node, inserted?: Node): void {
  // A translator may have dropped or cloned an inline element that contains this one.
  const ownerOfDropped = owners.get(element.getRootNode())
  if (ownerOfDropped) beforeWrite(ownerOfDropped)
  // React builds a new subtree outside the document.
  if (!(element instanceof Element && (element.isConnected || copies.has(element)))) return
  if (inserted) pending.inserted.add(inserted)
  if (pending.written.size === 0) queueMicrotask(copyPending)
  pending.written.add(element)
  restore(element)
  // A translator moves words between a sentence and its inline elements.
  const owner = owners.get(element)
  if (owner && (element.parentNode !== owner || !changesOften(element))) beforeWrite(owner)
}

/**
 * Writes a new text for `node`, or for the whole element, into the copy if only verbatim parts
 * differ. A sentence with a countdown then keeps its translation. Returns false otherwise.
 */
export function updateVerbatim(element: Node, node: Node, text: string): boolean {
  const copy = copies.get(element)
  if (!copy?.verbatimSpans.every((span) => span.isConnected)) return false
  const { originals, wording, verbatimSpans } = copy
  const original = originals.find((one) => one.node === node || originals.length === 1)
  if (!original || !element.isConnected) return false
  original.text = text
  const runs = splitRuns(element as Element, originals)
  if (wordingOf(runs) !== wording) return false
  const verbatim = runs.flatMap(({ parts }) => parts.filter((_, index) => index % 2 === 1))
  for (const [index, span] of verbatimSpans.entries()) span.textContent = verbatim[index]!
  return true
}

/** Replaces React's text in a subtree with copies. */
export function copyTextsUnder(root: Element): void {
  for (const element of [root, ...root.querySelectorAll('*')]) copyText(element)
}

function copyPending(): void {
  const [written, inserted] = [[...pending.written], [...pending.inserted]]
  pending.written.clear()
  pending.inserted.clear()
  for (const element of written) {
    countChange(element)
    copyText(element)
  }
  for (const node of inserted) if (node instanceof Element) copyTextsUnder(node)
}

const changesOften = (element: Element) => (recentChanges.get(element)?.count ?? 0) > CHANGES_MAX

function countChange(element: Element): void {
  const { count = 0, timer } = recentChanges.get(element) ?? {}
  clearTimeout(timer)
  const endRow = () => {
    if (changesOften(element)) restore(element)
    recentChanges.delete(element)
    copyText(element)
  }
  recentChanges.set(element, { count: count + 1, timer: setTimeout(endRow, PAUSE_MS) })
}

/** Adjacent text nodes, and their text as `splitAtVerbatim` returns it. */
interface TextRun {
  readonly nodes: readonly ChildNode[]
  readonly parts: readonly string[]
}

function splitRuns(element: Element, originals: readonly Original[]): TextRun[] {
  const groups: Original[][] = [[]]
  for (const original of originals) {
    if (original.text === null) groups.push([])
    else groups.at(-1)!.push(original)
  }
  const isVerbatim = element.closest(VERBATIM_SELECTOR) !== null
  return groups.map((group) => {
    const text = group.map((original) => original.text).join('')
    const parts = isVerbatim && text.trim() ? ['', text, ''] : splitAtVerbatim(text)
    return { nodes: group.map(({ node }) => node), parts }
  })
}

const wordingOf = (runs: readonly TextRun[]): string =>
  JSON.stringify(runs.map(({ parts }) => parts.filter((_, index) => index % 2 === 0)))

/** Replaces each run of text with one `<span>`. Child elements stay in place. */
function copyText(element: Element): void {
  if (copies.has(element)) return
  const originals = [...element.childNodes].map((node) => ({ node, text: node.nodeValue }))
  if (originals.every(({ text }) => text === null)) return
  if (!isReactNode(element) || element.closest(SKIPPED_SELECTOR)) return
  const runs = splitRuns(element, originals)
  const verbatimSpans: HTMLElement[] = []
  for (const { nodes, parts } of runs) {
    const span = createSpan(changesOften(element))
    // The browser drops a click if the element under the pointer is replaced during it.
    if (changesOften(element)) span.style.pointerEvents = 'none'
    for (const [index, part] of parts.entries()) {
      const parent = index % 2 === 0 ? span : span.appendChild(createSpan(true))
      if (parent !== span) verbatimSpans.push(parent)
      if (part) parent.append(part)
    }
    // A span around white space would become an item of a flex or grid container.
    nodes[0]?.before(parts.join('').trim() ? span : parts.join(''))
    for (const node of nodes) node.remove()
  }
  for (const { node } of originals) owners.set(node, element)
  copies.set(element, { originals, wording: wordingOf(runs), verbatimSpans })
}

function createSpan(isVerbatim: boolean): HTMLElement {
  const span = document.createElement('span')
  // The page's rules for `span` must not apply.
  span.style.cssText = 'all: unset'
  if (isVerbatim) span.setAttribute('translate', 'no')
  return span
}

/** Gives the element its original children. Those in place aren't moved, so they keep the focus. */
function restore(element: Element): void {
  const originals = copies.get(element)?.originals
  if (!originals) return
  copies.delete(element)
  for (const node of [...element.childNodes]) if (owners.get(node) !== element) node.remove()
  let next = element.firstChild
  for (const { node, text } of originals) {
    owners.delete(node)
    if (node instanceof Text) node.data = text ?? ''
    if (node === next) next = node.nextSibling
    else if (next) next.before(node)
    else element.append(node)
  }
}
