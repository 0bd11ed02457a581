import type { Bytes } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { goQuote } from '../../../std/go-text'
import { parseJson } from '../../../std/json'
import { fieldOf } from '../../../std/plain-object'
import type { TemplateHost } from '../templates/host'
import { toJson } from '../templates/values'
import { fileBytesMax } from './archive'
import type { Chart } from './chart'
import { fileText } from './decode'
import { HelmError } from './error'
import { SchemaValidator, type SchemaViolation } from './schema-validator'

/** Throws unless the values match the `values.schema.json` of the chart and of each subchart. */
export function validateValues(root: Chart, rootValues: unknown, host: TemplateHost): void {
  const report = ({ schema, metadata, dependencies }: Chart, values: unknown): string => {
    const own = schemaReport(schema, values, host)
    const inner = dependencies.map((chart) => report(chart, fieldOf(values, chart.metadata.name)))
    return (own && `${metadata.name}:\n${own}`) + inner.join('')
  }
  const text = report(root, rootValues)
  if (!text) return
  throw new HelmError(
    `values don't meet the specifications of the schema(s) in the following chart(s):\n${text}`,
  )
}

/** Returns a line for each violation of a schema. Empty if the values are valid. */
export function schemaReport(
  schema: Bytes | undefined,
  values: unknown,
  host?: Pick<TemplateHost, 'log' | 'recordGap'>,
): string {
  if (!schema) return ''
  const parsed = parseJson(fileText(schema), { lengthMax: fileBytesMax })
  if (!parsed.ok) return `values.schema.json: ${parsed.error}\n`
  const validator = new SchemaValidator(parsed.value)
  // JSON has one type of number, whereas `--set` makes bigints.
  const violations = validator.validate(parsed.value, JSON.parse(toJson(values)), '')
  for (const part of validator.skipped) {
    const gap = ignoredGap('field', part, `values.schema.json: Kubarium doesn't check ${part}`)
    host?.recordGap?.(gap)
    host?.log?.(`level=WARN msg=${goQuote(gap.notice)}`)
  }
  return formatViolations(violations, '')
}

function formatViolations(violations: readonly SchemaViolation[], indent: string): string {
  const format = ({ at, message, causes = [] }: SchemaViolation): string =>
    `${indent}- at '${at}': ${message}\n${formatViolations(causes, `${indent}  `)}`
  return violations.map(format).join('')
}
