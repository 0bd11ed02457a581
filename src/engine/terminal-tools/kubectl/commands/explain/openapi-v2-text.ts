// The OpenAPI v2 renderer of `kubectl explain`. Mirrors `PrintModelDescription` in
// k8s.io/kubectl/pkg/explain.

import { groupVersionOf, type ResourceVersionInfo } from '../../../../client/discovery'
import { compareText } from '../../../../std/go-text'
import type { ExplainSchema, Schemas } from './schema'
import { reflowText } from './wrap'

const textWidth = 75
const margin = '     '

/** Formats the documentation of a kind or field for `explain -o plaintext-openapiv2`. */
export function formatOpenApiV2Text(
  schemas: Schemas,
  resource: ResourceVersionInfo,
  schema: ExplainSchema,
  field: string | undefined,
  isRecursive: boolean,
): string {
  const element = schemas.elementOf(schema)
  const lines = fieldLines(schemas, element, isRecursive ? [schema] : undefined, '   ')
  const label = lines.length > 0 ? 'RESOURCE: ' : 'FIELD:    '
  const heading =
    field === undefined ? '' : `${label}${field} <${openApiV2TypeName(schemas, schema)}>\n\n`
  const descriptionLines = schemas
    .descriptionsOf(schema)
    .flatMap((text, index) =>
      text === '' ? [] : [...(index > 0 ? [''] : []), ...wrapDescription(text)],
    )
  const text = descriptionLines.length > 0 ? descriptionLines.join('\n') : `${margin}<empty>`
  const gap = isRecursive ? '' : '\n'
  const fields = lines.length > 0 ? `\nFIELDS:\n${lines.join(gap)}${gap}` : ''
  return `KIND:     ${resource.kind}\nVERSION:  ${groupVersionOf(resource)}\n\n${heading}DESCRIPTION:\n${text}\n${fields}`
}

const wrapDescription = (text: string) =>
  reflowText(text, textWidth).map((line) => (line === '' ? '' : margin + line))

/**
 * Returns a type name as the OpenAPI v2 renderer prints it: every struct is `Object`, and an object
 * without declared properties is `map[string]`.
 */
function openApiV2TypeName(schemas: Schemas, schema: ExplainSchema): string {
  const { type, properties, items, additionalProperties: values } = schemas.resolve(schema)
  if (items) return `[]${openApiV2TypeName(schemas, items)}`
  if (typeof values === 'object') return `map[string]${openApiV2TypeName(schemas, values)}`
  if (type !== undefined && type !== 'object') return type
  return properties ? 'Object' : 'map[string]'
}

function fieldLines(
  schemas: Schemas,
  { properties = {}, required = [] }: ExplainSchema,
  ancestors: readonly ExplainSchema[] | undefined,
  indent: string,
): string[] {
  const names = Object.keys(properties).sort(compareText)
  return names.flatMap((name) => {
    const field = properties[name] as ExplainSchema
    const requiredMark = !ancestors && required.includes(name) ? ' -required-' : ''
    const line = `${indent}${name}\t<${openApiV2TypeName(schemas, field)}>${requiredMark}\n`
    if (!ancestors) {
      const { description = '' } = field
      return [[line, ...wrapDescription(description).map((text) => `${text}\n`)].join('')]
    }
    const element = schemas.elementOf(field)
    if (ancestors.includes(element)) return [line]
    return [line, ...fieldLines(schemas, element, [...ancestors, element], `${indent}   `)]
  })
}
