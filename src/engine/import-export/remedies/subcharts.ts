// The dependencies that a chart declares, but that aren't in its repository.
import type { KubeObject } from '../../api/object'
import { formatCommandLine } from '../../std/command-line'
import { fieldOf } from '../../std/plain-object'
import { parseYaml } from '../../std/yaml-text'
import { parentOf } from '../app/paths'
import { applyRemedy, type IndexedApp, listNames, type Obstacle } from './obstacle'
import { isPlaceholder, placeholderLabel } from './placeholders'

export const missingSubcharts = /missing in charts\/ directory: ([\w., -]+)/

/** A placeholder's only template. Helm renders it unless the values turn the dependency off. */
const marker = `{apiVersion: v1, kind: ConfigMap, metadata: {name: "{{ .Release.Name }}-{{ kebabcase .Chart.Name }}-placeholder", labels: {${placeholderLabel}: "{{ .Chart.Name }}"}}}`

/** Returns one ConfigMap for each enabled dependency that a placeholder replaces. */
export const subchartMarkers = (app: IndexedApp): readonly KubeObject[] =>
  app.all('ConfigMap').filter(isPlaceholder)

export const subchartOf = ({ metadata }: KubeObject): string =>
  metadata.labels?.[placeholderLabel] ?? ''

export const emptySubchartObstacles = (app: IndexedApp): readonly Obstacle[] =>
  subchartMarkers(app).map((one) => ({
    id: `subchart ${one.metadata.uid}`,
    title: `The chart's dependency ${subchartOf(one)} is enabled, but doesn't run.`,
    detail: 'Run helm dependency build in your repository to include it.',
  }))

export function subchartObstacles({
  state: { lastApply, files },
}: IndexedApp): readonly Obstacle[] {
  const names = [...new Set(missingSubcharts.exec(lastApply?.errors ?? '')?.[1]?.split(', '))]
  if (!lastApply || !files || names.length === 0) return []
  const args = lastApply.line.split(/[\s;']+/).map((arg) => arg.replace(/^[.~]\//, ''))
  const lines = [...files].flatMap(([path, text]) => {
    if (!/\/(Chart|requirements)\.yaml$/.test(path) || !args.includes(parentOf(path))) return []
    const parsed = parseYaml(text)
    const declared = [parsed.ok && fieldOf(parsed.value, 'dependencies')].flat()
    return names.flatMap((name) => {
      const dependency = declared.find((one) => fieldOf(one, 'name') === name)
      const directory = `${parentOf(path)}/charts/${name}`
      if (!dependency || name.startsWith('.') || files.has(`${directory}/Chart.yaml`)) return []
      const version = versionFor(String(fieldOf(dependency, 'version')))
      const target = `~/${formatCommandLine([directory])}`
      const echo = (content: string) => formatCommandLine(['echo', content])
      return [
        `mkdir -p ${target}/templates`,
        `${echo(JSON.stringify({ apiVersion: 'v2', name, version }))} > ${target}/Chart.yaml`,
        `${echo(marker)} > ${target}/templates/placeholder.yaml`,
      ]
    })
  })
  return [
    {
      id: `subcharts ${names}`,
      title: `The chart depends on ${listNames(names)}, which charts/ doesn't have.`,
      detail:
        'Helm needs even a disabled dependency. A placeholder runs nothing. For the real one, run helm dependency build instead.',
      remedy: lines[0] ? applyRemedy('Add placeholder', lastApply.line, lines) : undefined,
    },
  ]
}

/** Returns a version that satisfies a constraint such as `~1.2`, `12.x.x` or `>1.0.0`. */
function versionFor(constraint: string): string {
  const [, above, major = 0, minor = 0, patch = 0, suffix = ''] =
    /(> *)?v?(\d+)(?:\.(\d+))?(?:\.(\d+)(-[\w.-]+)?)?/.exec(constraint) ?? []
  return `${major}.${minor}.${Number(patch) + (above ? 1 : 0)}${suffix}`
}
