// Parses list items that end in a check: choices, goals and the messages of mistakes.
import type { List, ListItem, Nodes, PhrasingContent, RootContent } from 'mdast'
import { checkLengthMax } from '#engine/lab/commands/parse-command'
import { validateCheck } from '#engine/lab/lesson-checks/compile-check'
import { historyFunctions } from '#engine/lab/lesson-checks/history'
import { queries } from '#engine/lab/lesson-checks/queries'
import type { CheckedItem, Inline } from './lesson'
import { descendants, isComment, lineOf, type ParseContext, toInlines } from './markdown'
import { plainText } from './plain-text'

export type ItemKind = 'choice' | 'goal' | 'message'

interface ItemParts {
  readonly sentence: readonly PhrasingContent[]
  readonly code: string
  /** The text after the check, such as "(2 points)". */
  readonly remark: readonly PhrasingContent[]
}

const functionNames: ReadonlySet<string> = new Set(['ran', ...queries.keys(), ...historyFunctions])
const readsLab = /(^|[^\w.-])(lab\s*\[|lab\.(?!ya?ml$))/
const readsCluster = (code: string): boolean =>
  readsLab.test(code) ||
  [...code.matchAll(/(?<![\w.-])(\w+)\s*\(/g)].some(([, name]) => functionNames.has(name!))
const yieldsBoolean =
  /^!|[=!]=|\s([<>]=?|in|&&|\|\|)\s|[<>]=?\d|\b(ran|can|serves|always|ever|has|all|exists\w*|contains|matches|\w+With|hasValue|orValue)\(/
const unquotedCheck = /\w\([)'"‘“].*([=!]=|[<>]|\()|\b(can|serves)\(['"‘“]|[`´]/

const isFiller = (node: PhrasingContent): boolean =>
  isComment(node) || node.type === 'break' || (node.type === 'text' && /^[\s.;]*$/.test(node.value))

const codeOf = (node: Nodes | undefined): string =>
  node?.type === 'inlineCode' ? node.value.replaceAll('\n', ' ').trim() : ''

/** Whether code is meant as a check, even a faulty one, unlike `kubectl get pods`. */
function looksLikeCheck(code: string): boolean {
  if (/^(kubectl|curl|ssh|lab) /.test(code)) return false
  if (readsCluster(code)) return true
  return /\s(==|!=|[<>]=?)\s/.test(code) && /^[!(\w]+[.(]/.test(code)
}

/** Whether a node is a check even inside a sentence, which may also mention `lab.time`. */
function isCondition(node: Nodes): boolean {
  const code = codeOf(node)
  return looksLikeCheck(code) && readsCluster(code) && yieldsBoolean.test(code)
}

/** Removes bold and italics from around a check. */
function unwrap(node: PhrasingContent): PhrasingContent[] {
  const children =
    node.type === 'strong' || node.type === 'emphasis' ? node.children.flatMap(unwrap) : []
  return children.some(isCondition) ? children : [node]
}

/**
 * Splits an item's paragraphs at its check: the final inline code, or a condition that a remark
 * follows. Undefined if there is neither.
 */
function splitItem(item: ListItem): ItemParts | undefined {
  const space: PhrasingContent = { type: 'text', value: ' ' }
  const nodes = item.children.flatMap((node) =>
    node.type === 'paragraph' ? [space, ...node.children.flatMap(unwrap)] : [],
  )
  const last = nodes.findLastIndex((node) => !isFiller(node))
  const condition = nodes.findLastIndex(isCondition)
  const index = condition < 0 || looksLikeCheck(codeOf(nodes[last])) ? last : condition
  if (nodes[index]?.type !== 'inlineCode') return undefined
  const remark = nodes.slice(index + 1, last + 1)
  return { sentence: nodes.slice(1, index), code: codeOf(nodes[index]), remark }
}

export const hasCheck = (item: ListItem): boolean => looksLikeCheck(splitItem(item)?.code ?? '')

/**
 * Reports the checks in a section that none of its `items` has, so that no goal is dropped silently:
 * one without a backtick, and one whose line lacks a list marker.
 */
export function reportStrayChecks(
  nodes: readonly RootContent[],
  items: readonly CheckedItem[],
  { source, warnings }: ParseContext,
): void {
  for (const { node } of nodes.flatMap((root) => [...descendants(root)])) {
    const report = (message: string) => warnings.push({ line: lineOf(node), message })
    if (node.type === 'text' && readsCluster(node.value) && unquotedCheck.test(node.value)) {
      report('This check needs a backtick (`) on each side.')
    }
    if (!isCondition(node) || items.some(({ check }) => check === codeOf(node))) continue
    const line = source.split('\n')[lineOf(node) - 1] ?? ''
    if (/^\s*([-–—•·*+]|\d+[.)])|`\s*$/.test(line)) {
      report(
        'This check would be ignored. If it is a goal, put it at the end of a line that begins with "- ".',
      )
    }
  }
}

const endsInBoolean = (item: ListItem): boolean =>
  ['true', 'false'].includes(splitItem(item)?.code ?? '')

/** Undefined if the item has no check, which is reported as a problem. */
export function parseCheckedItem(
  item: ListItem,
  kind: ItemKind,
  context: ParseContext,
): CheckedItem | undefined {
  const line = lineOf(item)
  const report = (message: string): void => void context.problems.push({ line, message })
  const parts = splitItem(item)
  if (!parts) {
    const advice = kind === 'goal' ? ' Put instructions above the goals.' : ''
    report(`This ${kind} has no check. End it with a CEL expression in backticks.${advice}`)
    return undefined
  }
  const sentence = trimSentence(toInlines(parts.sentence, context))
  if (plainText(sentence) === '') {
    report(`This check has no sentence. Write the ${kind} before it, in words.`)
  }
  const error =
    parts.code.length > checkLengthMax
      ? `it is longer than ${checkLengthMax} characters`
      : validateCheck(parts.code)
  if (error) report(`This check isn't valid: ${error}`)
  return { sentence: [...sentence, ...toInlines(parts.remark, context)], check: parts.code, line }
}

/** Removes a task list's checkbox, and the space, colon or dash before the check. */
function trimSentence(inlines: readonly Inline[]): readonly Inline[] {
  const end = inlines.findLastIndex((part) => part.type !== 'text' || part.text.trim() !== '')
  return inlines.slice(0, end + 1).map((part, index) => {
    if (part.type !== 'text') return part
    const text = index === 0 ? part.text.replace(/^\[[ xX]\] /, '') : part.text
    return { ...part, text: index === end ? text.trimEnd().replace(/(:| [-–—])$/, '') : text }
  })
}

/** Returns the blocks of an item other than its sentence and check, such as an indented script. */
export const attachedBlocks = (item: ListItem): RootContent[] =>
  item.children.filter(({ type }) => type !== 'paragraph')

/** An item with a check inside its sentence is an instruction, if more instructions follow. */
function beginsGoals(item: ListItem, later: readonly ListItem[]): boolean {
  return hasCheck(item) && (splitItem(item)?.remark.length === 0 || later.every(hasCheck))
}

export interface SeparatedGoals {
  readonly instructions: RootContent[]
  readonly goals: ListItem[]
}

/**
 * Separates the blocks of `Do` into instructions and goals. In each list, the goals are the first
 * item that has a check and all items after it.
 */
export function separateGoals(nodes: readonly RootContent[]): SeparatedGoals {
  const goals: ListItem[] = []
  const separate = (node: RootContent): RootContent[] => {
    if (node.type !== 'list') return [node]
    const isLast = node === nodes.at(-1)
    const found = node.children.findIndex(
      (item, index, items) =>
        beginsGoals(item, items.slice(index + 1)) || (isLast && endsInBoolean(item)),
    )
    const first = found < 0 ? node.children.length : found
    const children = node.children
      .slice(0, first)
      .map((item) => ({ ...item, children: item.children.flatMap(separate) }) as ListItem)
    const own = node.children.slice(first)
    goals.push(...own)
    const rest: List[] = children.length > 0 ? [{ ...node, children }] : []
    return [...rest, ...own.flatMap(attachedBlocks).flatMap(separate)]
  }
  return { instructions: nodes.flatMap(separate), goals }
}
