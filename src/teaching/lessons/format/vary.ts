// Reads `### Vary`, and replaces each `${{name}}`. This happens before the Markdown is parsed, and
// changes no line's number.
import { closestWord } from '#engine/std/closest-word'
import type { Problem, VaryList } from './lesson'
import { varyNamesMax, varyValueLengthMax, varyValuesMax } from './limits'
import { firstVariant, selectValue } from './variant-number'

/** Anything but a plain name stays as it is, such as a chart's `${{ .Values.price }}`. */
const placeholder = /\$\{\{ *([\p{L}_][\p{L}\d_-]*) *\}\}/gu
const listItem = /^\s*[-+*]\s+([\p{L}_][\p{L}\d_-]*)\s*:(.*)/u
/** A fenced block, inline code or a comment. An unclosed block or comment reaches the file's end. */
const codeOrComment =
  /^ *(`{3,}(?![^\n]*`)|~{3,}).*?(?:^ *\1[`~]*\s*?$|(?!.))|(`[^`\n]+`)|<!--.*?(?:-->|(?!.))/gms

interface FilledSource {
  readonly source: string
  /** Empty without a `Vary` section. The source is then unchanged. */
  readonly lists: readonly VaryList[]
  readonly problems: readonly Problem[]
}

export function fillVariant(template: string, variant: number = firstVariant): FilledSource {
  const problems: Problem[] = []
  const lists = readLists(template, problems)
  if (lists.length === 0 || problems.length > 0) return { source: template, lists, problems }
  const values = new Map(lists.map((list) => [list.name, selectValue(list, variant)]))
  const lines = template.split('\n').map((text, index) =>
    text.replace(placeholder, (written, name: string) => {
      const value = values.get(name)
      if (value !== undefined) return value
      const closest = closestWord(name, [...values.keys()])
      const advice = closest ? `Did you mean "${closest}"?` : 'Add it there.'
      problems.push({ line: index + 1, message: `Vary has no name "${name}". ${advice}` })
      return written
    }),
  )
  return { source: lines.join('\n'), lists, problems }
}

function readLists(template: string, problems: Problem[]): readonly VaryList[] {
  const lines = template
    .replace(codeOrComment, (text, _, inline?: string) => inline ?? text.replace(/[^\n]/g, ''))
    .split('\n')
  const heading = lines.findIndex((text) => /^ {0,3}###\s+vary[\s:#]*$/i.test(text))
  if (heading < 0) return []
  const lists: VaryList[] = []
  for (const [offset, text] of lines.slice(heading + 1).entries()) {
    if (/^ {0,3}#{1,3}(\s|$)/.test(text)) break
    if (/^[\s-]*$/.test(text)) continue
    const [, name = '', values = ''] = listItem.exec(text) ?? []
    const list = { name, values: values.split(',').map((value) => value.trim()) }
    const message = validateList(list, lists)
    if (message) problems.push({ line: heading + offset + 2, message })
    else lists.push(list)
  }
  return lists
}

/** Undefined if the list is valid. */
function validateList(
  { name, values }: VaryList,
  earlier: readonly VaryList[],
): string | undefined {
  if (name === '') return 'Write each line of Vary like "- app: shop, blog".'
  if (earlier.some((list) => list.name === name)) return `Vary already has "${name}". Rename one.`
  if (earlier.length >= varyNamesMax)
    return `Vary has more than ${varyNamesMax} names. Remove some.`
  if (values.includes('')) return `"${name}" has an empty value. Write it like "- app: shop, blog".`
  if (values.length > varyValuesMax) {
    return `"${name}" has more than ${varyValuesMax} values. Remove some.`
  }
  if (values.some((value) => value.length > varyValueLengthMax)) {
    return `A value of "${name}" is longer than ${varyValueLengthMax} characters. Shorten it.`
  }
  if (values.some((value) => /`|\$\{\{/.test(value))) {
    return `A value of "${name}" has a backtick or a placeholder. Write values as plain text.`
  }
  return undefined
}
