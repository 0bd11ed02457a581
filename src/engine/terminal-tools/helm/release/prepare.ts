// The steps that `install` and `upgrade` share before they change anything.

import type { Task } from '../../../sim/task'
import { sortKeys } from '../../../std/go-text'
import type { Flag } from '../../../std/pflag/flags'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall } from '../call'
import { defaultCapabilities } from '../chart/capabilities'
import type { Chart } from '../chart/chart'
import { checkInstallable, missingDependencies } from '../chart/dependencies'
import { HelmError } from '../chart/error'
import { type ChartManifest, joinManifests } from '../chart/manifests'
import { renderChart } from '../chart/render'
import { readValueFlags, valueFlags } from '../chart/value-flags'
import { boolFlag } from '../flags'
import { outputFormat } from '../output'
import { updateDependencies } from '../repository/dependencies'
import { chartPathFlags, locateChart } from '../repository/locate'
import type { Values } from '../templates/values'
import { clusterCapabilities, renderWithHost } from './cluster-render'
import {
  type HelmDryRun,
  readApplyMethod,
  readDryRun,
  validateForceFlags,
  validateWaitFlag,
} from './flags'
import { dryRunDescription } from './print'
import { type Release, storedChart, timestamp } from './release'
import { systemLabels, userLabels } from './storage'

/** The flags of the commands that render a chart for a release. */
export const chartFlags: readonly Flag[] = [
  ...valueFlags,
  ...chartPathFlags,
  boolFlag('dependency-update', 'download missing dependencies first'),
  boolFlag('skip-schema-validation', 'ignore values.schema.json'),
  ...defineUnreadFlags({ refused: 'post-renderer=', ignored: 'enable-dns post-renderer-args=' }),
]

/** What the user asked to install, or to upgrade to. */
export interface ReleaseInput {
  readonly name: string
  readonly chart: Chart
  readonly values: Values
  readonly dryRun: HelmDryRun
}

export function* loadChartAndValues(
  call: HelmCall,
  reference: string,
): Task<Pick<ReleaseInput, 'chart' | 'values'>> {
  let chart = yield* locateChart(call, reference)
  const values = yield* readValueFlags(call)
  if (call.flags.is('dependency-update') && missingDependencies(chart).length > 0) {
    yield* updateDependencies(call, reference)
    chart = yield* locateChart(call, reference)
  }
  checkInstallable(chart)
  if (chart.metadata.deprecated) yield* call.log('WARN', 'this chart is deprecated')
  return { chart, values }
}

/** Validates `deployFlags`, and returns the mode of `--dry-run`. */
export function* validateDeployFlags(call: HelmCall): Task<HelmDryRun> {
  outputFormat(call)
  yield* validateWaitFlag(call)
  validateForceFlags(call)
  const dryRun = yield* readDryRun(call)
  if (dryRun === 'none' && call.flags.is('hide-secret'))
    throw new HelmError('hiding Kubernetes secrets requires a dry-run mode')
  if (systemLabels.some((label) => call.flags.pairs('labels').has(label))) {
    throw new HelmError(
      `user supplied labels contains system reserved label name. System labels: [${systemLabels.join(' ')}]`,
    )
  }
  return dryRun
}

/** Renders a pending revision: an upgrade that follows `last`, or else an install. */
export function* prepareRelease(
  call: HelmCall,
  input: ReleaseInput,
  last?: Release,
): Task<Release> {
  const { name, chart, values, dryRun } = input
  const { flags, namespace } = call
  const version = (last?.version ?? 0) + 1
  const isOnline = dryRun !== 'client'
  const options = {
    release: { name, namespace, revision: version, isUpgrade: last !== undefined },
    capabilities: isOnline || last ? yield* clusterCapabilities(call) : defaultCapabilities,
    skipSchemaValidation: flags.is('skip-schema-validation'),
    subNotes: flags.is('render-subchart-notes'),
  }
  const rendered = yield* renderWithHost(call, isOnline, (host) =>
    renderChart(chart, values, { ...options, host }),
  )
  const hooks = rendered.hooks.map((hook) => ({ ...hook, last_run: { phase: '' as const } }))
  const description = last ? 'Preparing upgrade' : 'Initial install underway'
  return {
    name,
    info: {
      first_deployed: last?.info.first_deployed ?? timestamp(call),
      last_deployed: timestamp(call),
      description: dryRun === 'none' ? description : dryRunDescription,
      status: last ? 'pending-upgrade' : 'pending-install',
      notes: rendered.notes || undefined,
    },
    chart: storedChart(rendered.chart),
    config: Object.keys(values).length > 0 ? sortKeys(values) : undefined,
    manifest: flags.is('hide-secret')
      ? joinManifests(rendered.manifests.map(hideSecret))
      : rendered.manifest,
    hooks: hooks.length > 0 ? hooks : undefined,
    version,
    namespace,
    apply_method: readApplyMethod(call, last),
    labels: userLabels({ ...last?.labels, ...Object.fromEntries(flags.pairs('labels')) }),
  }
}

function hideSecret(document: ChartManifest): ChartManifest {
  if (document.apiVersion !== 'v1' || document.kind !== 'Secret') return document
  return { ...document, manifest: '# HIDDEN: The Secret output has been suppressed' }
}
