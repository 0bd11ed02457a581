// The default renderer of `kubectl explain`. Mirrors `plaintext.tmpl` in
// k8s.io/kubectl/pkg/explain/v2.
import { compareText } from '../../../../std/go-text'
import type { ExplainSchema, Schemas } from './schema'
import { indentText, wrapText } from './wrap'

const textWidth = 76
const margin = '    '
const maxEnumValuesShown = 4

/** Formats the description and fields of a kind or, if `field` is set, of that field. */
export function formatPlainText(
  schemas: Schemas,
  schema: ExplainSchema,
  field: string | undefined,
  isRecursive: boolean,
): string {
  const element = schemas.elementOf(schema)
  const heading = field === undefined ? '' : fieldHeading(schemas, schema, field)
  const descriptions = schemas.descriptionsOf(schema).filter((text) => text !== '')
  const text =
    descriptions.length > 0 ? wrapText(`${descriptions.join('\n')}\n`, textWidth) : '<empty>'
  const fields = fieldsText(schemas, element, isRecursive)
  return `${heading}DESCRIPTION:\n${indentText(text, margin)}\n${fields && `FIELDS:\n${fields}`}\n`
}

function fieldHeading(schemas: Schemas, schema: ExplainSchema, field: string): string {
  const values = schemas.resolve(schema).enum ?? []
  const lines = values.map((value) => `${margin}${enumText(value)}\n`).join('')
  return `FIELD: ${field} <${schemas.typeOf(schema)}>\n${lines ? `ENUM:\n${lines}` : '\n'}\n`
}

const enumText = (value: string | null) => (value === '' || value === null ? '""' : value)

function fieldsText(schemas: Schemas, schema: ExplainSchema, isRecursive: boolean): string {
  return fieldLines(schemas, schema, isRecursive ? [schema] : undefined, '  ').join('')
}

/**
 * Formats the fields of a schema. With `--recursive`, `ancestors` holds the enclosing schemas, so
 * that a recursive type is not expanded again; otherwise it is undefined.
 */
function fieldLines(
  schemas: Schemas,
  { properties = {}, required = [] }: ExplainSchema,
  ancestors: readonly ExplainSchema[] | undefined,
  indent: string,
): string[] {
  const names = Object.keys(properties).sort(compareText)
  return names.flatMap((name) => {
    const field = properties[name] as ExplainSchema
    const requiredMark = required.includes(name) ? ' -required-' : ''
    const line = `${indent}${name}\t<${schemas.typeOf(field)}>${requiredMark}\n${enumLine(schemas, field, indent)}`
    if (!ancestors) return [line, `${descriptionText(field)}\n\n`]
    const element = schemas.elementOf(field)
    if (ancestors.includes(element)) return [line]
    return [line, ...fieldLines(schemas, element, [...ancestors, element], `${indent}  `)]
  })
}

function enumLine(schemas: Schemas, field: ExplainSchema, indent: string): string {
  const values = schemas.resolve(field).enum ?? []
  if (values.length === 0) return ''
  const shown = values.slice(0, maxEnumValuesShown).map(enumText)
  if (values.length > maxEnumValuesShown) shown.push('....')
  return `${indent}enum: ${shown.join(', ')}\n`
}

function descriptionText({ description }: ExplainSchema): string {
  return indentText(description ? wrapText(description, textWidth) : '<no description>', margin)
}
