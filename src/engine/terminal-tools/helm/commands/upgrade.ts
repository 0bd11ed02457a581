import type { Task } from '../../../sim/task'
import type { HelmCall, HelmCommand } from '../call'
import { coalesceTables, copyValues } from '../chart/coalesce'
import { HelmError } from '../chart/error'
import { failureOf, inContext } from '../errors'
import { boolFlag } from '../flags'
import { outputFormat } from '../output'
import { ReleaseApplier } from '../release/applier'
import { deployFlags, shouldRollBack, shouldWait, updateFlags } from '../release/flags'
import { runHooks } from '../release/hooks'
import { untilInterrupted } from '../release/interrupt'
import { findAdoptable, ownedTargets } from '../release/ownership'
import {
  chartFlags,
  loadChartAndValues,
  prepareRelease,
  type ReleaseInput,
  validateDeployFlags,
} from '../release/prepare'
import { printRelease } from '../release/print'
import { computedValues, type Release } from '../release/release'
import { createRevision, isDeployed, readHistory, setStatus, supersede } from '../release/storage'
import { deleteTargets, findTarget } from '../release/targets'
import { waitUntil } from '../release/wait'
import { installRelease } from './install'
import { rollBackRelease } from './rollback'

export const upgrade: HelmCommand = {
  name: 'upgrade',
  short: "change a release's chart or values, as a new revision",
  usage: '[RELEASE] [CHART]',
  examples: 'helm upgrade demo ./web --reuse-values --set replicaCount=2',
  args: [2, 2],
  flags: [
    ...chartFlags,
    ...deployFlags,
    ...updateFlags,
    boolFlag('install', "install the release if it doesn't exist", { short: 'i' }),
    boolFlag('reset-values', "drop the release's values, as --set and -f also do"),
    boolFlag('reset-then-reuse-values', "keep the release's values, with the new chart's defaults"),
    boolFlag('reuse-values', "keep the release's values, with the old chart's defaults"),
  ],
  *run(call) {
    const [name = '', reference = ''] = call.args
    const dryRun = yield* validateDeployFlags(call)
    const isTable = outputFormat(call) === 'table'
    const isNew = call.flags.is('install') && !(yield* isInstalled(call, name))
    if (isNew && isTable)
      yield* call.print(`Release "${name}" does not exist. Installing it now.\n`)
    const input = { name, dryRun, ...(yield* loadChartAndValues(call, reference)) }
    if (isNew) return yield* printRelease(call, yield* installRelease(call, input))
    const release = yield* inContext('UPGRADE FAILED', upgradeRelease(call, input))
    if (isTable) yield* call.print(`Release "${name}" has been upgraded. Happy Helming!\n`)
    yield* printRelease(call, release)
  },
}

function* isInstalled(call: HelmCall, name: string): Task<boolean> {
  const last = (yield* readHistory(call, name)).at(-1)
  return last !== undefined && last.info.status !== 'uninstalled'
}

/** Helm's `Upgrade.Run`. */
function* upgradeRelease(call: HelmCall, input: ReleaseInput): Task<Release> {
  const { name } = input
  const history = yield* readHistory(call, name)
  const current = currentRevision(name, history)
  const release = yield* prepareRelease(
    call,
    withReusedValues(call, input, current),
    history.at(-1),
  )
  const originals = yield* ownedTargets(call, current, 'current release')
  const targets = yield* ownedTargets(call, release, 'new release')
  const added = targets.filter((target) => !findTarget(originals, target))
  yield* inContext('unable to continue with update', findAdoptable(call, release, added))
  if (input.dryRun !== 'none') {
    const description = call.flags.text('description') || release.info.description
    return { ...release, info: { ...release.info, description } }
  }

  yield* createRevision(call, release, history)
  const applier = new ReleaseApplier(call, release.apply_method)
  function* deploy(): Task<void> {
    yield* inContext('pre-upgrade hooks failed', runHooks(call, release, 'pre-upgrade'))
    yield* applier.update(originals, targets)
    if (shouldWait(call)) yield* waitUntil(call, targets, 'ready')
    yield* inContext('post-upgrade hooks failed', runHooks(call, release, 'post-upgrade'))
  }
  const error = yield* failureOf(untilInterrupted(call, name, deploy()))
  if (!error) {
    yield* supersede(call, [current])
    const description = call.flags.text('description') || 'Upgrade complete'
    yield* setStatus(call, release, { status: 'deployed', description })
    return release
  }
  yield* call.log('WARN', 'upgrade failed', { name, error })
  yield* setStatus(call, release, {
    status: 'failed',
    description: `Upgrade "${name}" failed: ${error}`,
  })
  const cause = `original upgrade error: ${error}`
  if (call.flags.is('cleanup-on-fail')) {
    yield* inContext(
      `an error occurred while cleaning up resources. ${cause}`,
      deleteTargets(call, applier.created),
    )
  }
  if (!shouldRollBack(call)) throw new HelmError(error)
  const revision = history.findLast(({ info }) =>
    ['deployed', 'superseded'].includes(info.status),
  )?.version
  if (!revision)
    throw new HelmError(
      `unable to find a previously successful release when attempting to rollback. ${cause}`,
    )
  yield* inContext(
    `an error occurred while rolling back the release. ${cause}`,
    rollBackRelease(call, { name, revision }),
  )
  throw new HelmError(
    `release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${error}`,
  )
}

/** Returns the revision that an upgrade starts from. A pending revision acts as a lock. */
function currentRevision(name: string, history: readonly Release[]): Release {
  const last = history.at(-1)
  if (last?.info.status.startsWith('pending-'))
    throw new HelmError('another operation (install/upgrade/rollback) is in progress')
  const current = history.findLast(isDeployed) ?? last
  if (current && ['deployed', 'failed', 'superseded'].includes(current.info.status)) return current
  throw new HelmError(`"${name}" has no deployed releases`)
}

/** Helm's `reuseValues`. Without a flag, the old values survive only if there are no new ones. */
function withReusedValues(
  { flags }: HelmCall,
  input: ReleaseInput,
  current: Release,
): ReleaseInput {
  if (flags.is('reset-values')) return input
  const old = copyValues(current.config ?? {})
  if (!flags.is('reuse-values') && !flags.is('reset-then-reuse-values')) {
    return Object.keys(input.values).length > 0 ? input : { ...input, values: old }
  }
  const defaults = flags.is('reuse-values') ? computedValues(current) : input.chart.values
  return {
    ...input,
    chart: { ...input.chart, values: defaults },
    values: coalesceTables(input.values, old),
  }
}
