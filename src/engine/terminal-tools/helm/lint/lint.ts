// Runs the rules of `helm lint` on one chart. Helm's `lint.RunAll`.

import type { ChartFile } from '../chart/chart'
import { coalesceTables, copyValues } from '../chart/coalesce'
import { fileText, loadValues } from '../chart/decode'
import { missingDependencies, processDependencies } from '../chart/dependencies'
import { chartFromFiles } from '../chart/load'
import { parseMetadata } from '../chart/metadata'
import { crdsOf, type RenderOptions, renderFiles } from '../chart/render'
import { schemaReport } from '../chart/schema'
import { messageOf } from '../errors'
import { parseValues, type Values } from '../templates/values'
import { lintChartFile } from './chart-file'
import type { LintFinding } from './finding'
import { lintCrds, lintTemplate } from './objects'

export interface LintSubject {
  /** The chart's absolute path. */
  readonly path: string
  readonly files: readonly ChartFile[]
  /** Whether `templates/` exists, even if it is empty. */
  readonly hasTemplates: boolean
}

/** The text of each finding starts with the path that it concerns. */
export function* lintChart(
  { path, files, hasTemplates }: LintSubject,
  values: Values,
  options: RenderOptions,
): Generator<LintFinding> {
  yield* about('Chart.yaml', lintMetadata(files))
  yield* about('values.yaml', lintValues(files, values, options))
  if (hasTemplates) yield* lintTemplates(files, values, options)
  else yield ['WARNING', 'templates/: directory does not exist']
  try {
    const chart = chartFromFiles(files)
    const undeclared = chart.dependencies
      .map(({ metadata }) => metadata.name)
      .filter((name) => !chart.metadata.dependencies?.some((each) => each.name === name))
      .join()
    const missing = missingDependencies(chart).join()
    const problem = 'is missing these dependencies'
    if (undeclared) yield ['ERROR', `${path}: chart metadata ${problem}: ${undeclared}`]
    if (missing) yield ['WARNING', `${path}: chart directory ${problem}: ${missing}`]
    for (const crd of crdsOf(chart)) {
      yield* about(crd.path.slice(chart.metadata.name.length + 1), lintCrds(crd.manifest))
    }
  } catch (error) {
    yield ['ERROR', `: unable to load chart\n\t${messageOf(error)}`]
  }
}

/** Puts a path before each finding. A failure of the rules becomes the last finding. */
function* about(path: string, findings: Iterable<LintFinding>): Generator<LintFinding> {
  try {
    for (const [severity, text] of findings) yield [severity, `${path}: ${text}`]
  } catch (error) {
    yield ['ERROR', `${path}: ${messageOf(error)}`]
  }
}

const contentOf = (files: readonly ChartFile[], name: string): string | undefined =>
  files.find((file) => file.name === name)?.data

function* lintMetadata(files: readonly ChartFile[]): Generator<LintFinding> {
  const data = contentOf(files, 'Chart.yaml') ?? ''
  try {
    yield* lintChartFile(parseMetadata(data), loadValues(data))
  } catch (error) {
    yield ['ERROR', `unable to parse YAML\n\t${messageOf(error)}`]
  }
}

function* lintValues(
  files: readonly ChartFile[],
  overrides: Values,
  { skipSchemaValidation }: RenderOptions,
): Generator<LintFinding> {
  const data = contentOf(files, 'values.yaml')
  if (data === undefined) return yield ['INFO', 'file does not exist']
  const defaults = parseValues(fileText(data))
  if (!defaults.ok) return yield ['ERROR', `unable to parse YAML: ${defaults.error}`]
  if (skipSchemaValidation) return
  const values = coalesceTables(copyValues(overrides), defaults.value)
  const report = schemaReport(contentOf(files, 'values.schema.json'), values)
  if (report) yield ['ERROR', report]
}

function* lintTemplates(
  files: readonly ChartFile[],
  values: Values,
  options: RenderOptions,
): Generator<LintFinding> {
  try {
    const chart = processDependencies(chartFromFiles(files), values, options.host.log)
    const outputs = renderFiles(chart, values, options)
    const minor = Number(options.capabilities.kubeVersion.minor)
    for (const { name } of chart.templates) {
      const output = outputs.get(`${chart.metadata.name}/${name}`) ?? ''
      yield* about(name, lintTemplate(name, output, minor))
    }
  } catch (error) {
    yield ['ERROR', `templates/: ${messageOf(error)}`]
  }
}
