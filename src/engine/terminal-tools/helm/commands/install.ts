import { NAMESPACES } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import type { HelmCall, HelmCommand } from '../call'
import { processDependencies } from '../chart/dependencies'
import { HelmError } from '../chart/error'
import { crdsOf } from '../chart/render'
import { nameAndChart, nameFlags } from '../chart/render-call'
import { failureOf, inContext } from '../errors'
import { boolFlag } from '../flags'
import { ReleaseApplier } from '../release/applier'
import {
  deployFlags,
  type HelmDryRun,
  readApplyMethod,
  shouldRollBack,
  shouldWait,
} from '../release/flags'
import { runHooks } from '../release/hooks'
import { untilInterrupted } from '../release/interrupt'
import { releaseNameError } from '../release/name'
import { findAdoptable, ownedTargets } from '../release/ownership'
import {
  chartFlags,
  loadChartAndValues,
  prepareRelease,
  type ReleaseInput,
  validateDeployFlags,
} from '../release/prepare'
import { printRelease } from '../release/print'
import type { Release } from '../release/release'
import { createRevision, readHistory, setStatus } from '../release/storage'
import { buildTargets, type ReleaseObject } from '../release/targets'
import { waitUntil } from '../release/wait'
import { uninstallRelease } from './uninstall'

export const install: HelmCommand = {
  name: 'install',
  short: "create a chart's objects in the cluster, as a new release",
  usage: '[NAME] [CHART]',
  examples: 'helm install demo ./web --set replicaCount=3 --wait',
  args: [1],
  flags: [
    ...chartFlags,
    ...deployFlags,
    ...nameFlags,
    boolFlag('replace', 'reuse the name of a failed or uninstalled release'),
    boolFlag('server-side', 'use server-side apply', { default: 'true' }),
  ],
  *run(call) {
    yield* inContext('INSTALLATION FAILED', runInstall(call, yield* validateDeployFlags(call)))
  },
}

function* runInstall(call: HelmCall, dryRun: HelmDryRun): Task<void> {
  const [name, reference] = nameAndChart(call)
  const input = { name, dryRun, ...(yield* loadChartAndValues(call, reference)) }
  yield* printRelease(call, yield* installRelease(call, input))
}

/** Helm's `Install.Run`. */
export function* installRelease(call: HelmCall, input: ReleaseInput): Task<Release> {
  const { name, dryRun } = input
  if (dryRun !== 'client')
    yield* inContext('cluster reachability check failed', call.serverVersion())
  const history = yield* checkName(call, input)
  if (dryRun === 'client') return yield* prepareRelease(call, input)
  if (!call.flags.is('skip-crds')) yield* installCrds(call, input)
  const replaced = history.at(-1)
  const release = { ...(yield* prepareRelease(call, input)), version: (replaced?.version ?? 0) + 1 }
  const targets = yield* ownedTargets(call, release)
  const adopted = yield* inContext(
    'unable to continue with install',
    findAdoptable(call, release, targets),
  )
  if (dryRun === 'server') return release

  if (call.flags.is('create-namespace')) yield* ensureExists(call, namespaceTarget(call.namespace))
  if (replaced?.info.status === 'uninstalled') {
    yield* setStatus(call, replaced, {
      status: 'superseded',
      description: 'superseded by new release',
    })
  }
  yield* createRevision(call, release)
  function* deploy(): Task<void> {
    yield* inContext('failed pre-install', runHooks(call, release, 'pre-install'))
    const applier = new ReleaseApplier(call, release.apply_method)
    let applied = targets
    if (adopted.length > 0) yield* applier.update(adopted, targets)
    else applied = yield* applier.create(targets)
    if (shouldWait(call)) yield* waitUntil(call, applied, 'ready')
    yield* inContext('failed post-install', runHooks(call, release, 'post-install'))
  }
  const error = yield* failureOf(untilInterrupted(call, name, deploy()))
  if (!error) {
    const description = call.flags.text('description') || 'Install complete'
    yield* setStatus(call, release, { status: 'deployed', description })
    return release
  }
  yield* setStatus(call, release, {
    status: 'failed',
    description: `Release "${name}" failed: ${error}`,
  })
  if (!shouldRollBack(call)) throw new HelmError(error)
  yield* inContext(
    `an error occurred while uninstalling the release. original install error: ${error}`,
    uninstallRelease(call, [...history, release]),
  )
  throw new HelmError(
    `release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${error}`,
  )
}

/** Throws unless the name is valid and free. Returns the revisions of a release that it replaces. */
function* checkName(call: HelmCall, { name, dryRun }: ReleaseInput): Task<Release[]> {
  let error = releaseNameError(name)
  if (!error) {
    const history = dryRun === 'none' ? yield* readHistory(call, name) : []
    const status = history.at(-1)?.info.status
    const isReplaceable = status === 'uninstalled' || status === 'failed'
    if (!status || (isReplaceable && (call.flags.is('replace') || call.flags.is('install'))))
      return history
    error = 'cannot reuse a name that is still in use'
  }
  yield* call.log('ERROR', 'release name check failed', { error })
  throw new HelmError(`release name check failed: ${error}`)
}

/** Installs `crds/` before rendering. These objects don't belong to the release. */
function* installCrds(call: HelmCall, { chart, values, dryRun }: ReleaseInput): Task<void> {
  const files = crdsOf(processDependencies(chart, values))
  if (files.length === 0) return
  if (dryRun !== 'none') {
    return yield* call.log(
      'WARN',
      'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.',
    )
  }
  for (const { path, manifest } of files) {
    const context = `failed to install CRD ${path.slice(path.lastIndexOf('crds/'))}`
    const targets = yield* inContext(context, buildTargets(call, manifest))
    for (const target of targets) yield* inContext(context, ensureExists(call, target))
    yield* waitUntil(call, targets, 'ready')
  }
  call.client.invalidateDiscovery()
}

function* ensureExists(call: HelmCall, target: ReleaseObject): Task<void> {
  const error = yield* failureOf(new ReleaseApplier(call, readApplyMethod(call)).create([target]))
  if (error && !error.endsWith('already exists')) throw new HelmError(error)
}

function namespaceTarget(name: string): ReleaseObject {
  const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } }
  return { resource: NAMESPACES, kind: object.kind, namespace: '', name, object }
}
