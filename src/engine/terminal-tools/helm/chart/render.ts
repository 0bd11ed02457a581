import { TemplateError } from '../../../std/go-template/syntax'
import { Int } from '../../../std/go-template/values'
import { compareText } from '../../../std/go-text'
import { fieldOf } from '../../../std/plain-object'
import { messageOf } from '../errors'
import { renderTemplates } from '../templates/engine'
import type { TemplateHost } from '../templates/host'
import { capabilitiesObject, filesObject } from '../templates/objects'
import type { Values } from '../templates/values'
import type { Capabilities } from './capabilities'
import type { Chart } from './chart'
import { coalesceValues } from './coalesce'
import { fileText } from './decode'
import { processDependencies, satisfies } from './dependencies'
import { HelmError } from './error'
import {
  type ChartManifest,
  type ChartYaml,
  type Hook,
  joinManifests,
  sortManifests,
} from './manifests'
import { chartObject } from './metadata'
import { validateValues } from './schema'

export interface RenderOptions {
  readonly release: { name: string; namespace: string; revision: number; isUpgrade: boolean }
  readonly capabilities: Capabilities
  readonly host: TemplateHost
  readonly skipSchemaValidation?: boolean
  /** Whether the notes include those of subcharts. */
  readonly subNotes?: boolean
}

export interface RenderedChart {
  /** The chart after `processDependencies`, which a release stores. */
  readonly chart: Chart
  /** `manifests` as one text. */
  readonly manifest: string
  readonly manifests: readonly ChartManifest[]
  readonly hooks: readonly Hook[]
  readonly notes: string
  readonly crds: readonly ChartYaml[]
  /** The output of each template, by its path. */
  readonly files: ReadonlyMap<string, string>
}

/** A template failed, or its output isn't valid YAML. */
export class RenderError extends HelmError {
  /** The invalid output, for `--debug`. Empty if a template failed. */
  readonly sources: readonly ChartYaml[]

  constructor(message: string, sources: readonly ChartYaml[] = []) {
    super(message)
    this.sources = sources
  }
}

/** Renders a loaded chart with the user's values. Helm's `renderResources`. */
export function renderChart(loaded: Chart, values: Values, options: RenderOptions): RenderedChart {
  const chart = processDependencies(loaded, values, options.host.log)
  const { name, kubeVersion } = chart.metadata
  const { version } = options.capabilities.kubeVersion
  // A provider's suffix, as in v1.33.4-gke.1, doesn't make the version a prerelease.
  if (kubeVersion && !satisfies(version.replace(/[-+].*/, ''), kubeVersion)) {
    throw new RenderError(
      `chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${version}`,
    )
  }
  const files = renderFiles(chart, values, options)
  const sources: ChartYaml[] = []
  const notes: string[] = []
  for (const [path, text] of [...files].sort(([a], [b]) => compareText(a, b))) {
    if (text.trim() === '') continue
    if (!path.endsWith('NOTES.txt')) sources.push({ path, manifest: text })
    else if (options.subNotes || path === `${name}/templates/NOTES.txt`) notes.push(text)
  }
  try {
    const sorted = sortManifests(sources, options.host.log)
    const manifest = joinManifests(sorted.manifests)
    return { ...sorted, chart, manifest, notes: notes.join('\n'), crds: crdsOf(chart), files }
  } catch (error) {
    throw new RenderError(messageOf(error), sources)
  }
}

/** Validates the values and runs the templates of a chart whose dependencies are processed. */
export function renderFiles(
  root: Chart,
  userValues: Values,
  { release, capabilities, host, skipSchemaValidation }: RenderOptions,
): ReadonlyMap<string, string> {
  const rootValues = coalesceValues(root, userValues, { log: host.log })
  if (!skipSchemaValidation) validateValues(root, rootValues, host)
  const shared = {
    Capabilities: capabilitiesObject(capabilities),
    Release: {
      Name: release.name,
      Namespace: release.namespace,
      Revision: new Int(release.revision),
      IsInstall: !release.isUpgrade && !host.isLint,
      IsUpgrade: release.isUpgrade,
      Service: 'Helm',
    },
  }
  const templates: { name: string; text: string; scope: Values; basePath: string }[] = []
  const addChart = (chart: Chart, values: unknown, path: string): Values => {
    const subcharts = chart.dependencies.map((subchart) => {
      const { name } = subchart.metadata
      return [name, addChart(subchart, fieldOf(values, name), `${path}/charts/${name}`)]
    })
    const scope = {
      ...shared,
      Chart: chartObject(chart.metadata, chart === root),
      Files: filesObject(chart.files.map(({ name, data }) => [name, data])),
      Values: values,
      Subcharts: Object.fromEntries(subcharts),
    }
    const basePath = `${path}/templates`
    for (const { name, data } of chart.templates) {
      if (chart.metadata.type === 'library' && !/\/_[^/]*$/.test(name)) continue
      templates.push({ name: `${path}/${name}`, text: fileText(data), scope, basePath })
    }
    return scope
  }
  addChart(root, rootValues, root.metadata.name)
  return runTemplates(templates, host)
}

/** `renderTemplates`, but throws a `RenderError`. */
export const runTemplates: typeof renderTemplates = (templates, host) => {
  try {
    return renderTemplates(templates, host)
  } catch (error) {
    throw error instanceof TemplateError ? new RenderError(error.message) : error
  }
}

/** Returns the files in `crds/` of a chart and its subcharts. They aren't templates. */
export function crdsOf(chart: Chart, parent = ''): ChartYaml[] {
  const directory = `${parent}${chart.metadata.name}/`
  const own = chart.files
    .filter(({ name }) => name.startsWith('crds/') && /\.(ya?ml|json)$/i.test(name))
    .map(({ name, data }) => ({ path: directory + name, manifest: fileText(data) }))
  return [...own, ...chart.dependencies.flatMap((sub) => crdsOf(sub, `${directory}charts/`))]
}
