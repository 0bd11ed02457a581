import type { ChartPreview } from '../../../lab/inspections/charts'
import { readConfigFile } from '../../kubectl/kubeconfig'
import type { Chart, ChartFile } from '../chart/chart'
import { loadValues } from '../chart/decode'
import { checkInstallable } from '../chart/dependencies'
import { withContext } from '../chart/error'
import { chartFromFiles } from '../chart/load'
import { joinManifests } from '../chart/manifests'
import { RenderError, renderChart } from '../chart/render'
import { messageOf } from '../errors'
import {
  type ChartSnapshot,
  capabilitiesOf,
  installedReleases,
  previewHost,
} from './cluster-snapshot'

/** Renders what `helm upgrade` would for the chart's release, or `helm install` if it has none. */
export function previewChart(
  files: readonly ChartFile[],
  { chart: directory, file }: { readonly chart: string; readonly file: string },
  snapshot: ChartSnapshot,
): ChartPreview {
  const edited = file.slice(directory.length + 1)
  const isValues = edited !== 'values.yaml' && /^(ci\/)?[^/]*values[^/]*\.ya?ml$/.test(edited)
  const valuesFile = isValues ? files.find(({ name }) => name === edited) : undefined
  let preview: ChartPreview = { kind: 'chartPreview', valuesFile: valuesFile && file }
  try {
    const chart = chartFromFiles(files)
    const { config, ...release } = releaseOf(chart, directory, snapshot)
    // An upgrade without values of its own reuses those of the release.
    preview = { ...preview, release, reusedValues: valuesFile ? [] : Object.keys(config) }
    const values = valuesFile
      ? withContext(`failed to parse ${edited}`, () => loadValues(valuesFile.data))
      : config
    checkInstallable(chart)
    const options = { release, capabilities: capabilitiesOf(snapshot), host: previewHost(snapshot) }
    const output = renderChart(chart, values, options)
    const own = output.files.get(`${chart.metadata.name}/${edited}`)
    if (own !== undefined) return { ...preview, rendered: { text: own.trim(), template: edited } }
    return { ...preview, rendered: { text: joinManifests([...output.manifests, ...output.hooks]) } }
  } catch (error) {
    const message = messageOf(error)
    const { name, line } = locate(message, files) ?? {}
    const sources = error instanceof RenderError ? error.sources : []
    const invalid = sources.find(({ path }) => message.includes(`${path}:`))
    const path = name && `${directory}/${name}`
    if (!invalid) return { ...preview, error: { message, path, line } }
    // The line of a YAML error counts in the template's output, without its leading blank lines.
    const rendered = { text: invalid.manifest.trim(), template: name ?? invalid.path }
    return { ...preview, rendered, error: { message, path, isInOutput: true } }
  }
}

function releaseOf({ metadata }: Chart, directory: string, snapshot: ChartSnapshot) {
  const words = directory
    .replace(/.*\//, '')
    .toLowerCase()
    .match(/[a-z0-9]+/g)
  const name = words?.join('-') ?? 'release-name'
  const own = installedReleases(snapshot).filter(
    ({ chart }) => chart.metadata.name === metadata.name,
  )
  const latest = own.find((release) => release.name === name) ?? own[0]
  return {
    name: latest?.name ?? name,
    namespace: latest?.namespace ?? currentNamespace(snapshot),
    revision: (latest?.version ?? 0) + 1,
    isUpgrade: latest !== undefined,
    config: latest?.config ?? {},
  }
}

function currentNamespace({ home }: ChartSnapshot): string {
  const config = readConfigFile({ files: home }, '.kube/config')
  const current = config?.contexts?.find(({ name }) => name === config['current-context'])
  return current?.context.namespace || 'default'
}

/** Finds the file and line in an error of Helm. Of nested templates, it takes the innermost. */
function locate(message: string, files: readonly ChartFile[]) {
  const subcharts = [...message.matchAll(/error unpacking subchart (\S+)/g)]
  const prefix = subcharts.map(([, name]) => `charts/${name}/`).join('')
  const loads = [
    ...message.matchAll(/(?:cannot load|failed to parse) ([^:]+):(?:.*? line (\d+))?/gs),
  ]
  const templates = [...message.matchAll(/(?:^|[\s(])[^\s/(]+\/([^\s:]+):(\d+)?/g)]
  return [...templates, ...loads]
    .map(([, name, line]) => ({ name: prefix + name, line: line ? Number(line) : undefined }))
    .findLast(({ name }) => files.some((file) => file.name === name))
}
