// Suggests corrections for values that are surely mistakes, such as `memory: 512m`, even if the document is valid.

import { parseQuantity } from '#engine/api/machinery/quantity'
import { lacksOctalZero } from '#engine/api/workloads/file-mode'
import { encodeBase64 } from '#engine/std/base64'
import { bytesOf } from '#engine/std/bytes'
import { closestWord } from '#engine/std/closest-word'
import { isUnencodedText, repairBase64 } from '#engine/std/unencoded-text'
import { straightenQuotes } from '../parse/pasted'
import type { LineEdit } from '../protocol'
import { type RepairWording, STRAIGHT_QUOTES } from './describe-repair'
import { isQuantity, type YamlField } from './inspect'

/** Returns the suggestions as edits whose `line` counts from 0. */
export function suggestValues(fields: readonly YamlField[], lines: readonly string[]): LineEdit[] {
  // Curly quotes are fixed first, because the other checks would read them as a part of the value.
  const quotes = curlyQuotes(fields, lines)
  if (quotes.length > 0) return quotes
  const values = fields.flatMap((field) => {
    const wrong = field.scalar?.source ?? ''
    const found =
      wrong &&
      (nearestQuantity(field, wrong) ?? nearestMode(field, wrong) ?? nearestChoice(field, wrong))
    if (!found) return []
    const [right, reason] = found
    const wording = { sentence: `${reason} Use \`${right}\`.`, label: `Use ${right}` }
    return replaceValue(field, lines, { ...wording, right })
  })
  return [...values, ...unencodedSecrets(fields, lines)]
}

function curlyQuotes(fields: readonly YamlField[], lines: readonly string[]): LineEdit[] {
  const quoted = fields.filter(
    ({ scalar }) => scalar?.type === 'PLAIN' && /^[“”„‘’‚]/.test(scalar.source),
  )
  return [...new Set(quoted.map(({ line }) => line))].flatMap((line) => {
    const edited = straightenQuotes(lines[line]!)
    return edited === lines[line] ? [] : { ...STRAIGHT_QUOTES, line, lines: [edited] }
  })
}

/** Keeps the value's quotes. Empty for a value of several lines. */
function replaceValue(
  { line, lastLine, scalar, column }: YamlField,
  lines: readonly string[],
  { right, ...wording }: RepairWording & { readonly right: string },
): LineEdit[] {
  const [text = '', wrong = ''] = [lines[line], scalar?.source]
  const start = text.indexOf(wrong, column)
  if (start < 0 || lastLine > line) return []
  const edited = text.slice(0, start) + right + text.slice(start + wrong.length)
  return [{ ...wording, line, lines: [edited] }]
}

type Nearest = readonly [right: string, reason: string] | undefined

const SIZE = /^(\d+(?:\.\d+)?) ?([kmgt])i?b?$/i

function nearestQuantity({ path, schema }: YamlField, wrong: string): Nearest {
  const [, number, unit = ''] = (isQuantity(schema) && SIZE.exec(wrong)) || []
  const resource = String(path.at(-1))
  if (number === undefined) return undefined
  if (resource.endsWith('cpu')) {
    const isSlip = /m/i.test(unit) && wrong !== `${number}m`
    return isSlip ? [`${number}m`, 'A thousandth of a core is written `m`.'] : undefined
  }
  const right = `${number}${unit.toUpperCase()}i`
  if (!parseQuantity(wrong).ok) return [right, `Kubernetes can't read \`${wrong}\`.`]
  // The API server writes a fraction of Gi in thousandths of bytes, which gives a long number.
  const isTiny = /(memory|storage|sizeLimit)$/.test(resource) && /^\d{1,5}m$/.test(wrong)
  return isTiny ? [right, 'A small `m` means thousandths of a byte.'] : undefined
}

function nearestMode({ path, schema }: YamlField, wrong: string): Nearest {
  const isMode = schema?.type === 'integer' && /^(defaultMode|mode)$/.test(String(path.at(-1)))
  if (!isMode || wrong.startsWith('0') || !lacksOctalZero(Number(wrong))) return undefined
  return [`0${wrong}`, 'A file mode without its leading zero is a decimal number.']
}

function nearestChoice({ path, schema }: YamlField, wrong: string): Nearest {
  const choices = schema?.enum ?? []
  const right = choices.includes(wrong) ? undefined : closestWord(wrong, choices)
  return right
    ? [right, `\`${path.findLast((step) => typeof step === 'string')}\` can't be \`${wrong}\`.`]
    : undefined
}

/** Suggests fixes for a Secret's `data`: repair base64, use `stringData` if all values are plain, or encode them. */
function unencodedSecrets(fields: readonly YamlField[], lines: readonly string[]): LineEdit[] {
  const values = fields.filter(
    ({ path, schema }) => path.length === 2 && path[0] === 'data' && schema?.format === 'byte',
  )
  const damaged = values.flatMap((field) => {
    const right = repairBase64(field.scalar?.source ?? '')
    const sentence = `\`${field.path[1]}\` looks like base64 that was damaged in copying. Its spaces or its final \`=\` are wrong.`
    return right ? replaceValue(field, lines, { right, sentence, label: 'Repair base64' }) : []
  })
  if (damaged.length > 0) return damaged
  const plain = values.filter(({ scalar }) => scalar?.source && isUnencodedText(scalar.source))
  const keyLine = (key: string) => fields.find(({ path }) => path.join() === key)?.line
  if (plain.length === 0) return []
  if (plain.length === values.length && keyLine('stringData') === undefined) {
    const sentence = 'Values under `data` must be base64. For plain text, use `stringData`.'
    const line = keyLine('data')!
    const edited = lines[line]!.replace(/\bdata(?=["']?:)/, 'stringData')
    return [{ line, lines: [edited], sentence, label: 'Use stringData' }]
  }
  return plain.flatMap((field) =>
    replaceValue(field, lines, {
      right: encodeBase64(bytesOf(field.scalar!.source)),
      sentence: `\`${field.path[1]}\` looks like plain text. Encode it, or move it under \`stringData\`.`,
      label: 'Encode as base64',
    }),
  )
}
