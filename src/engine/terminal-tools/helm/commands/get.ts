import type { Labels } from '../../../api/machinery/selectors'
import type { Task } from '../../../sim/task'
import { sortKeys } from '../../../std/go-text'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import { yamlText } from '../../kubectl/printers/yaml'
import type { HelmCall, HelmCommand } from '../call'
import { joinManifests } from '../chart/manifests'
import { boolFlag } from '../flags'
import { outputFlag, printOutput } from '../output'
import { revisionFlag } from '../release/flags'
import { formatRelease } from '../release/print'
import { computedValues, type Release } from '../release/release'
import { readRelease } from '../release/storage'

const operand = { usage: 'RELEASE_NAME', args: [1, 1], flags: [revisionFlag] } as const

function textCommand(
  name: string,
  short: string,
  format: (release: Release) => string,
): HelmCommand {
  return {
    ...operand,
    name,
    short,
    *run(call) {
      yield* call.print(format(yield* readRelease(call)))
    },
  }
}

export const get: HelmCommand = {
  name: 'get',
  short: 'print what Helm has stored about a release',
  commands: [
    {
      ...textCommand('all', 'print the values, hooks, manifest and notes', (release) =>
        formatRelease(release, { hasChart: true, hasDetails: true }),
      ),
      flags: [revisionFlag, ...defineUnreadFlags({ refused: 'template=' })],
    },
    textCommand('hooks', "print the hooks' manifests", ({ hooks = [] }) => joinManifests(hooks)),
    textCommand('manifest', 'print the rendered objects', ({ manifest = '' }) => `${manifest}\n`),
    textCommand('notes', 'print the notes', ({ info }) =>
      info.notes ? `NOTES:\n${info.notes}\n` : '',
    ),
    {
      ...operand,
      name: 'metadata',
      short: 'print the chart, labels and status',
      flags: [revisionFlag, outputFlag],
      run: printMetadata,
    },
    {
      ...operand,
      name: 'values',
      short: 'print the values that the user supplied',
      flags: [revisionFlag, outputFlag, boolFlag('all', 'include the defaults', { short: 'a' })],
      run: printValues,
    },
  ],
}

function* printValues(call: HelmCall): Task<void> {
  const release = yield* readRelease(call)
  const isAll = call.flags.is('all')
  const values = isAll ? computedValues(release) : (release.config ?? null)
  const title = isAll ? 'COMPUTED' : 'USER-SUPPLIED'
  yield* printOutput(call, values, `${title} VALUES:\n${yamlText(values)}`)
}

function* printMetadata(call: HelmCall): Task<void> {
  const release = yield* readRelease(call)
  const { name, version, appVersion = '', annotations, dependencies } = release.chart.metadata
  const method = release.apply_method
  const data = {
    name: release.name,
    chart: name,
    version,
    appVersion,
    annotations,
    labels: sortKeys(release.labels),
    dependencies,
    namespace: release.namespace,
    revision: release.version,
    status: release.info.status,
    deployedAt: release.info.last_deployed?.replace(/\.\d+/, ''),
    applyMethod: method,
  }
  const texts = {
    ...data,
    annotations: formatPairs(annotations),
    labels: formatPairs(release.labels),
    dependencies: dependencies
      ?.map(({ name }) => name)
      .sort()
      .join(','),
    applyMethod: `${method === 'ssa' ? 'server' : 'client'}-side apply${method ? '' : ' (defaulted)'}`,
  }
  const lines = Object.entries(texts).map(
    ([key, text = '']) => `${key.replace(/[A-Z]/g, '_$&').toUpperCase()}: ${text}\n`,
  )
  yield* printOutput(call, data, lines.join(''))
}

const formatPairs = (pairs: Labels = {}) =>
  Object.entries(pairs)
    .map(([key, value]) => `${key}=${value}`)
    .sort()
    .join(',')
