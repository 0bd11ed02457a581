// Writes the text for a suggested repair: a sentence on what is wrong with the line, and the label of its button.
import type { YamlPath } from '../parse/field-path'
import type { LineChange } from './edits'
import type { RepairAttempt } from './find-repairs'

export interface RepairWording {
  /** Names and values are between backticks. */
  readonly sentence: string
  readonly label: string
}

export const STRAIGHT_QUOTES: RepairWording = {
  sentence: 'YAML reads curly quotes as part of the text. Use straight ones.',
  label: 'Straighten quotes',
}

const LIST_ITEMS: { readonly [list: string]: string } = {
  containers: 'the container',
  initContainers: 'the init container',
  env: 'the variable',
  ports: 'the port',
  volumes: 'the volume',
  volumeMounts: 'the mount',
  rules: 'the rule',
  paths: 'the path',
}

function ownerText(path: YamlPath): string {
  const [list, step] = [path.at(-2), path.at(-1)]
  if (step === undefined) return 'at the top level'
  if (typeof step === 'string') return `under \`${path.slice(-2).filter(isName).join('.')}\``
  return `to ${Object.hasOwn(LIST_ITEMS, `${list}`) ? LIST_ITEMS[`${list}`] : `an item of \`${list}\``}`
}

const isName = (step: string | number) => typeof step === 'string'

const spaces = (count: number) => (count === 1 ? '1 space' : `${count} spaces`)

/** `isCertain` is false if the line may also mean something else. */
export function describeRepair({ edit, result }: RepairAttempt, isCertain: boolean): RepairWording {
  const { change, first, lines } = edit
  const onLine = result.fields.filter(({ line, path }) => line === first && path.length > 0)
  const path = onLine[0]?.path ?? []
  const name = change.key ?? onLine.map((field) => field.path.at(-1)).find((step) => isName(step!))
  const key = name === undefined ? 'This item' : `\`${name}\``
  const subject = isName(path.at(-1) ?? 0) ? key : 'This item'
  const belongs = `${subject} ${isCertain ? 'belongs' : 'may belong'} ${ownerText(path.slice(0, -1))}.`
  if (change.type === 'move') {
    const below = lines.length === 2 ? 'the next line' : `the next ${lines.length - 1} lines`
    const moved = lines.length === 1 ? 'it' : `it and ${below}`
    const amount = `${spaces(Math.abs(change.columns))} ${change.columns < 0 ? 'less' : 'more'}`
    const label = change.columns < 0 ? 'Unindent' : 'Indent'
    return { sentence: `${belongs} Indent ${moved} by ${amount}.`, label }
  }
  if (change.type === 'tabs') {
    const sentence = `YAML can't be indented with tabs. Replace each with ${spaces(change.columns)}.`
    return { sentence, label: 'Replace tabs' }
  }
  const list = `\`${path.findLast(isName)}\``
  const wordings: Record<
    Exclude<LineChange['type'], 'move' | 'tabs'>,
    readonly [string, string]
  > = {
    colon: [`${key} needs a colon after it.`, 'Add colon'],
    colonSpace: [`${key} needs a space after its colon.`, 'Add space'],
    dashSpace: ['The dash needs a space after it.', 'Add space'],
    dash: [
      `This line ${isCertain ? 'begins' : 'may begin'} an item of ${list}. Add a dash.`,
      'Add dash',
    ],
    noDash: [`${belongs} Remove its dash.`, 'Remove dash'],
    quotes: ["YAML doesn't read this value as text. Put it in quotes.", 'Add quotes'],
    unquote: ["This value can't be text. Remove its quotes.", 'Remove quotes'],
    closingQuote: ["This value's quote isn't closed.", 'Close quote'],
    curlyQuotes: [STRAIGHT_QUOTES.sentence, STRAIGHT_QUOTES.label],
    separator: ['Another object begins here. Separate it with `---`.', 'Add ---'],
    dashes: ["This dash is typographic, and YAML doesn't know it. Use `-`.", 'Replace dashes'],
    spaces: ['This line has a special space, as web pages use. Use normal ones.', 'Replace spaces'],
  }
  const [sentence, label] = wordings[change.type]
  return { sentence, label }
}
