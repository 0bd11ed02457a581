// The default renderer of `kubectl explain`. Mirrors `plaintext.tmpl` in
// k8s.io/kubectl/pkg/explain/v2.
import { compareText } from '../../../../api/machinery/go-text'
import type { Schema, Schemas } from './schema'
import { indented, wrapped } from './wrap'

const textWidth = 76
const margin = '    '
const enumShownMax = 4

/** Formats the description and fields of a kind or, if `field` is set, of that field. */
export function plainText(
  schemas: Schemas,
  schema: Schema,
  field: string | undefined,
  isRecursive: boolean,
): string {
  const inside = schemas.inside(schema)
  const heading = field === undefined ? '' : fieldHeading(schemas, schema, field)
  const said = schemas.descriptionsOf(schema).filter((text) => text !== '')
  const text = said.length > 0 ? wrapped(`${said.join('\n')}\n`, textWidth) : '<empty>'
  const fields = fieldsText(schemas, inside, isRecursive)
  return `${heading}DESCRIPTION:\n${indented(text, margin)}\n${fields && `FIELDS:\n${fields}`}\n`
}

function fieldHeading(schemas: Schemas, schema: Schema, field: string): string {
  const values = schemas.resolve(schema).enum ?? []
  const lines = values.map((value) => `${margin}${enumText(value)}\n`).join('')
  return `FIELD: ${field} <${schemas.typeOf(schema)}>\n${lines ? `ENUM:\n${lines}` : '\n'}\n`
}

const enumText = (value: string | null) => (value === '' || value === null ? '""' : value)

function fieldsText(schemas: Schemas, schema: Schema, isRecursive: boolean): string {
  return fieldLines(schemas, schema, isRecursive ? [schema] : undefined, '  ').join('')
}

/**
 * Formats the fields of a schema. With `--recursive`, `ancestors` holds the enclosing schemas, so
 * that a recursive type is not expanded again; otherwise it is undefined.
 */
function fieldLines(
  schemas: Schemas,
  { properties = {}, required = [] }: Schema,
  above: readonly Schema[] | undefined,
  indent: string,
): string[] {
  const names = Object.keys(properties).sort(compareText)
  return names.flatMap((name) => {
    const field = properties[name] as Schema
    const need = required.includes(name) ? ' -required-' : ''
    const line = `${indent}${name}\t<${schemas.typeOf(field)}>${need}\n${enumLine(schemas, field, indent)}`
    if (!above) return [line, `${descriptionText(field)}\n\n`]
    const inside = schemas.inside(field)
    if (above.includes(inside)) return [line]
    return [line, ...fieldLines(schemas, inside, [...above, inside], `${indent}  `)]
  })
}

function enumLine(schemas: Schemas, field: Schema, indent: string): string {
  const values = schemas.resolve(field).enum ?? []
  if (values.length === 0) return ''
  const shown = values.slice(0, enumShownMax).map(enumText)
  if (values.length > enumShownMax) shown.push('....')
  return `${indent}enum: ${shown.join(', ')}\n`
}

function descriptionText({ description }: Schema): string {
  return indented(description ? wrapped(description, textWidth) : '<no description>', margin)
}
