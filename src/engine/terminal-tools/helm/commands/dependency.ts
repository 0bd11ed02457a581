import { joinPath } from '../../../std/go-path'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall, HelmCommand } from '../call'
import type { Chart, Dependency } from '../chart/chart'
import { loadChart } from '../chart/load'
import { boolFlag, stringFlag } from '../flags'
import { formatTable } from '../output'
import { buildDependencies, updateDependencies } from '../repository/dependencies'
import { namesIn } from '../repository/files'
import { getterFlags } from '../repository/getter'
import { archiveName, versionMatcher } from '../repository/index-file'
import { parseConstraint } from '../templates/semver'

const pathOf = ({ args }: HelmCall): string => joinPath(args[0] ?? '.')

const list: HelmCommand = {
  name: 'list',
  aliases: ['ls'],
  short: "list a chart's dependencies, and whether charts/ has them",
  usage: 'CHART',
  args: [0, 1],
  flags: [stringFlag('max-col-width', 'the widest column', { kind: 'int', default: '80' })],
  *run(call) {
    const chart = loadChart(call.env.files, pathOf(call))
    const directory = joinPath(pathOf(call), 'charts')
    const declared = chart.metadata.dependencies
    if (!declared) {
      yield* call.print(`WARNING: no dependencies at ${directory}\n`)
      return
    }
    const names = namesIn(call.env.files, directory)
    const rows = [
      ['NAME', 'VERSION', 'REPOSITORY', 'STATUS'],
      ...declared.map((d) => [d.name, d.version ?? '', d.repository, statusOf(d, chart, names)]),
    ]
    yield* call.print(`${formatTable(rows, call.flags.number('max-col-width') || undefined)}\n`)
    for (const { metadata } of chart.dependencies) {
      const file = [archiveName(metadata), metadata.name].find((name) => names.includes(name))
      if (!file || declared.some(({ name }) => name === metadata.name)) continue
      yield* call.print(`WARNING: "${directory}/${file}" is not in Chart.yaml.\n`)
    }
  },
}

/** Helm's `dependencyStatus`. `files` has the names in `charts/`. */
function statusOf({ name, version = '' }: Dependency, parent: Chart, files: readonly string[]) {
  const found = parent.dependencies.map(({ metadata }) => metadata).filter((m) => m.name === name)
  const packed = found.filter((metadata) => files.includes(archiveName(metadata)))
  if (found.length === 0) return 'missing'
  if (packed.length > 1) return 'too many matches'
  if (!parseConstraint(version)) return 'invalid version'
  if (!found.some(versionMatcher(version))) return 'wrong version'
  return packed.length > 0 ? 'ok' : 'unpacked'
}

const downloading: Partial<HelmCommand> = {
  usage: 'CHART',
  args: [0, 1],
  flags: [
    boolFlag('skip-refresh', 'use the cached indexes'),
    ...getterFlags,
    ...defineUnreadFlags({ refused: 'verify', ignored: 'keyring= plain-http' }),
  ],
}

export const dependency: HelmCommand = {
  name: 'dependency',
  aliases: ['dep', 'dependencies'],
  short: 'list or download the charts that a chart depends on',
  commands: [
    list,
    {
      ...downloading,
      name: 'update',
      aliases: ['up'],
      short: 'fill charts/ with the newest versions that Chart.yaml allows, and write Chart.lock',
      run: (call) => updateDependencies(call, pathOf(call)),
    },
    {
      ...downloading,
      name: 'build',
      short: 'fill charts/ with the versions in Chart.lock',
      run: (call) => buildDependencies(call, pathOf(call)),
    },
  ],
}
