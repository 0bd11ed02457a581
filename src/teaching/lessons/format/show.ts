// Parses `### Show`, and the list with the same keys at the beginning of `Why`.
import type { Nodes, RootContent } from 'mdast'
import { ErrorValue, fail } from '#engine/api/cel/values'
import { resolveResource } from '#engine/lab/lessons/stage-targets'
import { closestWord } from '#engine/std/closest-word'
import type { Show, ShownName, Step } from './lesson'
import { isComment, lineOf, type ParseContext } from './markdown'
import { parseCloseUp, parseTargets, splitNames } from './show-names'

const keys: readonly string[] = ['view', 'focus', 'open', 'line', 'speed', 'narrator']
/** Two pictures fit side by side. */
const picturesMax = 2
const markerAdvice = 'begin the file with "<!-- kubarium-lesson: 3 -->"'
const speedMin = 0.01
const speedMax = 100

/** A line of the list, without its Markdown. `key` is empty if the line has none. */
interface Entry {
  readonly key: string
  readonly value: string
  readonly line: number
}

/** Reads the source, so that bullets are optional. An indented line continues the key above it. */
function entriesOf(node: Nodes, { source }: ParseContext): Entry[] {
  const lines = source
    .slice(node.position?.start.offset, node.position?.end.offset)
    .replace(/<!--.*?-->|```\w*/gs, (text) => text.replace(/[^\n]/g, ''))
    .split('\n')
  let key = ''
  return lines.flatMap((raw, index) => {
    const text = raw.replace(/^\s*([-+*•–]|\d+[.)])\s|[`*[\]\\]|\.\s*$/g, '').replace(/\s+/g, ' ')
    const [, name, value = text] = /^ ?(\w+) ?:(.*)/.exec(text) ?? []
    key = name?.toLowerCase() ?? (/^\s/.test(raw) ? key : '')
    const entry = { key, value: value.trim().replace(/^["“']([^"']*)["”']$/, '$1') }
    return entry.value === '' ? [] : { ...entry, line: lineOf(node) + index }
  })
}

/** Returns `show` with one more entry. Throws an `ErrorValue` that says what to write instead. */
function withEntry(show: Partial<Show>, { key, value, line }: Entry): Partial<Show> {
  const { focus = [], names = [] } = show
  const isNone = /^(none|nothing|all|everything)$/i.test(value)
  if (!keys.includes(key)) {
    fail(`begin the line with "${closestWord(key, keys) ?? 'view:", "focus:" or "open'}:"`)
  }
  if (key === 'focus') {
    const added = splitNames(isNone ? '' : value).flatMap((text) =>
      parseTargets(text).map((target) => ({ text, line, target })),
    )
    const targets = added.map(({ target }) => target)
    return { ...show, focus: [...focus, ...targets], names: [...names, ...added] }
  }
  if (key === 'line') return withLine(show, { key, value, line })
  if (key in show) fail(`write "${key}:" only once`)
  if (key === 'view') {
    const name = /^(machine|app)s?( view)?$/.exec(value.toLowerCase())?.[1]
    if (!name) fail('write "view: machines" or "view: app"')
    return { ...show, view: name === 'app' ? 'app' : 'machines' }
  }
  if (key === 'speed') {
    const speed = Number(value.replace(/[x×]$/i, ''))
    const isValid = speed >= speedMin && speed <= speedMax
    return isValid ? { ...show, speed } : fail(`write a speed from ${speedMin} to ${speedMax}`)
  }
  if (key === 'narrator') {
    const narrator = value.toLowerCase()
    const isValid = narrator === 'brief' || narrator === 'full'
    return isValid ? { ...show, narrator } : fail('write "narrator: brief" or "narrator: full"')
  }
  if (isNone) return { ...show, open: undefined }
  const closeUps = splitNames(value).map(parseCloseUp)
  const [open, beside] = closeUps.map((one) => one.open).toReversed()
  if (!open || closeUps.length > picturesMax || (beside && beside.kind !== open.kind))
    fail('open one close-up, or two of the same kind')
  const added = closeUps.flatMap(({ targets }) =>
    targets.map((target) => ({ text: value, line, target })),
  )
  return { ...show, open, ...(beside && { beside }), names: [...names, ...added] }
}

/** The value is a file's name and a text of its line. Texts before a `>` say from where to search. */
function withLine(show: Partial<Show>, { value, line }: Entry): Partial<Show> {
  const [, file, texts] = /^([^\s:]+):? (.+)/.exec(value) ?? []
  if (!file || !texts) return fail('write a file and a text of the line, as in "web.yaml replicas"')
  const lines = [...(show.lines ?? []), { file, search: texts.split(' > '), line }]
  return lines.length > picturesMax ? fail('write "line:" at most twice') : { ...show, lines }
}

const needsVersion3 = ({ lines, beside, open }: Partial<Show>) =>
  lines || beside || open?.kind === 'configuration' || open?.kind === 'claim'

function parseEntries(
  entries: readonly Entry[],
  { version, problems }: Pick<ParseContext, 'version' | 'problems'>,
): Partial<Show> {
  let show: Partial<Show> = {}
  for (const entry of entries) {
    try {
      const next = withEntry(show, entry)
      show = version < 3 && needsVersion3(next) ? fail(markerAdvice) : next
    } catch (error) {
      if (!(error instanceof ErrorValue)) throw error
      const text = entry.key ? `${entry.key}: ${entry.value}` : entry.value
      problems.push({ line: entry.line, message: `Can't show "${text}": ${error.message}.` })
    }
  }
  return show
}

export const shownNames = ({
  show,
  whyShow,
}: Pick<Step, 'show' | 'whyShow'>): readonly ShownName[] => [
  ...(show?.names ?? []),
  ...(whyShow?.names ?? []),
]

export function parseShow(nodes: readonly RootContent[], context: ParseContext): Show {
  const blocks = nodes.filter(({ type }) => type !== 'definition' && type !== 'thematicBreak')
  const entries = blocks.flatMap((node) => entriesOf(node, context))
  return { focus: [], names: [], ...parseEntries(entries, context) }
}

/**
 * Separates Why's leading list from its text, and applies it to the step's `show` key by key. In a
 * file of format 1, an item such as "Focus: one idea" is text, unless it names what is built in.
 */
export function separateWhyShow(
  nodes: readonly RootContent[],
  show: Show | undefined,
  context: ParseContext,
): { readonly whyShow?: Show; readonly text: readonly RootContent[] } {
  const [list, ...rest] = nodes.filter((node) => !isComment(node))
  if (list?.type !== 'list') return { text: nodes }
  const items = list.children.map((item) => entriesOf(item, context))
  const isKey = (key = '') => keys.includes(key) && (key !== 'line' || context.version >= 3)
  const count = [...items, []].findIndex(([entry]) => !isKey(entry?.key))
  const problems = context.version === 1 ? [] : context.problems
  const changes = parseEntries(items.slice(0, count).flat(), { version: context.version, problems })
  const isKnown = changes.names?.every(
    ({ target }) => target.type !== 'objects' || resolveResource(target.resource),
  )
  const isProse = context.version === 1 && (problems.length > 0 || isKnown === false)
  if (count === 0 || isProse) return { text: nodes }
  const children = list.children.slice(count)
  // `open` and `line` both choose the picture, so either replaces both.
  const { open: _open, beside: _beside, lines: _lines, ...withoutPicture } = show ?? {}
  const kept = 'open' in changes || changes.lines ? withoutPicture : show
  return {
    whyShow: { focus: [], ...kept, names: [], ...changes },
    text: children.length > 0 ? [{ ...list, children }, ...rest] : rest,
  }
}
