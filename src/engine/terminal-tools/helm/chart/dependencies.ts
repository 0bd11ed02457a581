// Applies the `dependencies` of `Chart.yaml` to the subcharts. Helm's `ProcessDependencies`.

import { refusedGap } from '../../../std/gap'
import { goQuote } from '../../../std/go-text'
import { fieldOf, isPlainObject } from '../../../std/plain-object'
import { parseConstraint, parseVersion } from '../templates/semver'
import type { Values } from '../templates/values'
import type { Chart, Dependency } from './chart'
import { coalesceTables, coalesceValues, copyValues, type WarningSink } from './coalesce'
import { HelmError, withContext } from './error'

/** Kubarium's limit. Aliases at several levels multiply the subcharts. */
const subchartsMax = 1000

/** Helm's `IsCompatibleRange`. False if the constraint or the version is invalid. */
export function satisfies(version: string, constraint: string): boolean {
  const parsed = parseVersion(version)
  return parsed !== undefined && parseConstraint(constraint)?.(parsed) === true
}

/** Returns the names of the declared dependencies that aren't in `charts/`. */
export function missingDependencies({ metadata, dependencies }: Chart): string[] {
  const present = new Set(dependencies.map((subchart) => subchart.metadata.name))
  return (metadata.dependencies ?? []).map(({ name }) => name).filter((name) => !present.has(name))
}

export function checkDependencies(chart: Chart): void {
  const names = missingDependencies(chart).join(', ')
  if (names) throw new HelmError(`found in Chart.yaml, but missing in charts/ directory: ${names}`)
}

/** Throws for an unknown `apiVersion`, a library chart, or missing dependencies. */
export function checkInstallable(chart: Chart): void {
  if (!/^v[12]$/.test(chart.metadata.apiVersion)) throw new HelmError('unsupported chart version')
  if (chart.metadata.type === 'library') throw new HelmError('library charts are not installable')
  withContext(
    "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies",
    () => checkDependencies(chart),
  )
}

/** Returns the chart with only its enabled subcharts, under their aliases, and imported values. */
export function processDependencies(root: Chart, userValues: Values, log?: WarningSink): Chart {
  let count = 0
  const select = (original: Chart, outerValues: Values, prefix: string): Chart => {
    if (count++ > subchartsMax)
      throw new HelmError(
        refusedGap('field', 'dependencies', `more than ${subchartsMax} subcharts`),
      )
    if (!original.metadata.dependencies) return original
    const chart = applyAliases(original, original.metadata.dependencies)
    const values = coalesceValues(chart, outerValues)
    const { dependencies: declared = [], ...metadata } = chart.metadata
    const enabled = declared.filter((dependency) => isEnabled(dependency, { values, prefix, log }))
    const disabled = declared.filter((dependency) => !enabled.includes(dependency))
    return {
      ...chart,
      metadata: enabled.length > 0 ? { ...metadata, dependencies: enabled } : metadata,
      dependencies: chart.dependencies
        .filter((subchart) => !disabled.some(({ name }) => name === subchart.metadata.name))
        .map((subchart) => select(subchart, values, `${prefix}${subchart.metadata.name}.`)),
    }
  }
  return withContext('chart dependencies processing failed', () =>
    importValues(select(root, userValues, ''), log),
  )
}

/** A subchart that no dependency matches by name and version stays, under its own name. */
function applyAliases(chart: Chart, declared: readonly Dependency[]): Chart {
  const matches = ({ metadata }: Chart, { name, version = '' }: Dependency): boolean =>
    metadata.name === name && satisfies(metadata.version, version)
  const subcharts = chart.dependencies.filter((sub) => !declared.some((each) => matches(sub, each)))
  const dependencies = declared.map((dependency) => {
    const name = dependency.alias ?? dependency.name
    const found = chart.dependencies.find((subchart) => matches(subchart, dependency))
    if (found) subcharts.push({ ...found, metadata: { ...found.metadata, name } })
    return { ...dependency, name, enabled: true }
  })
  return { ...chart, metadata: { ...chart.metadata, dependencies }, dependencies: subcharts }
}

/** The first condition that is a boolean decides. Without one, a single true tag is enough. */
function isEnabled(
  { name, condition = '', tags = [] }: Dependency,
  { values, prefix, log }: { values: Values; prefix: string; log: WarningSink },
): boolean {
  for (const path of condition.trim().split(',')) {
    const value = valueAt(values, (prefix + path).split('.'))
    if (typeof value === 'boolean') return value
    if (value === undefined || isPlainObject(value)) continue
    log?.(`level=WARN msg="returned non-bool value" path=${path} chart=${name}`)
  }
  const states = tags.map((tag) => fieldOf(values.tags, tag))
  return states.includes(true) || !states.includes(false)
}

/** Applies `import-values`, innermost charts first. The parent's own defaults win. */
function importValues(parent: Chart, log: WarningSink): Chart {
  const dependencies = parent.dependencies.map((subchart) => importValues(subchart, log))
  const chart = { ...parent, dependencies }
  if (!chart.metadata.dependencies) return chart
  const values = coalesceValues(chart, {}, { keepsNulls: true })
  const imported: Values = {}
  for (const { name, 'import-values': entries = [] } of chart.metadata.dependencies) {
    for (const entry of entries) {
      const paths = isPlainObject(entry) ? entry : { child: `exports.${entry}`, parent: '.' }
      const from = `${name}.${paths.child}`.split('.')
      const missing = from.find((_, i) => !isPlainObject(valueAt(values, from.slice(0, i + 1))))
      if (missing !== undefined) {
        const subject = paths === entry ? `table from chart" chart=${name}` : 'table"'
        const error = goQuote(`"${missing}" is not a table`)
        log?.(`level=WARN msg="ImportValues missing ${subject} error=${error}`)
        continue
      }
      const to = paths.parent === '.' ? [] : String(paths.parent).split('.')
      const table = copyValues(valueAt(values, from)) as Values
      const nested = to.reduceRight<Values>((inner, key) => ({ [key]: inner }), table)
      coalesceTables(imported, nested, { keepsNulls: true })
    }
  }
  return { ...chart, values: coalesceTables(values, imported, { keepsNulls: true }) }
}

const valueAt = (values: Values, path: readonly string[]): unknown =>
  path.reduce<unknown>(fieldOf, values)
