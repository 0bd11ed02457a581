// The OpenAPI v2 renderer of `kubectl explain`. Mirrors `PrintModelDescription` in
// k8s.io/kubectl/pkg/explain.
import { compareText } from '../../../../api/machinery/go-text'
import { type ApiResource, groupVersionOf } from '../../discovery'
import type { Schema, Schemas } from './schema'
import { refilled } from './wrap'

const textWidth = 75
const margin = '     '

/** Formats the documentation of a kind or field for `explain -o plaintext-openapiv2`. */
export function olderText(
  schemas: Schemas,
  resource: ApiResource,
  schema: Schema,
  field: string | undefined,
  isRecursive: boolean,
): string {
  const inside = schemas.inside(schema)
  const lines = fieldLines(schemas, inside, isRecursive ? [schema] : undefined, '   ')
  const word = lines.length > 0 ? 'RESOURCE: ' : 'FIELD:    '
  const heading = field === undefined ? '' : `${word}${field} <${olderType(schemas, schema)}>\n\n`
  const said = schemas
    .descriptionsOf(schema)
    .flatMap((text, at) => (text === '' ? [] : [...(at > 0 ? [''] : []), ...linesOf(text)]))
  const text = said.length > 0 ? said.join('\n') : `${margin}<empty>`
  const gap = isRecursive ? '' : '\n'
  const fields = lines.length > 0 ? `\nFIELDS:\n${lines.join(gap)}${gap}` : ''
  return `KIND:     ${resource.kind}\nVERSION:  ${groupVersionOf(resource)}\n\n${heading}DESCRIPTION:\n${text}\n${fields}`
}

const linesOf = (text: string) =>
  refilled(text, textWidth).map((line) => (line === '' ? '' : margin + line))

/**
 * Returns a type name as the OpenAPI v2 renderer prints it: every struct is `Object`, and an object
 * without declared properties is `map[string]`.
 */
function olderType(schemas: Schemas, schema: Schema): string {
  const { type, properties, items, additionalProperties: values } = schemas.resolve(schema)
  if (items) return `[]${olderType(schemas, items)}`
  if (typeof values === 'object') return `map[string]${olderType(schemas, values)}`
  if (type !== undefined && type !== 'object') return type
  return properties ? 'Object' : 'map[string]'
}

function fieldLines(
  schemas: Schemas,
  { properties = {}, required = [] }: Schema,
  above: readonly Schema[] | undefined,
  indent: string,
): string[] {
  const names = Object.keys(properties).sort(compareText)
  return names.flatMap((name) => {
    const field = properties[name] as Schema
    const need = !above && required.includes(name) ? ' -required-' : ''
    const line = `${indent}${name}\t<${olderType(schemas, field)}>${need}\n`
    if (!above) {
      const { description = '' } = field
      return [[line, ...linesOf(description).map((text) => `${text}\n`)].join('')]
    }
    const inside = schemas.inside(field)
    if (above.includes(inside)) return [line]
    return [line, ...fieldLines(schemas, inside, [...above, inside], `${indent}   `)]
  })
}
