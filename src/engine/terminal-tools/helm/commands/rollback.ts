import type { Task } from '../../../sim/task'
import type { HelmCall, HelmCommand } from '../call'
import { HelmError } from '../chart/error'
import { failureOf } from '../errors'
import { ReleaseApplier } from '../release/applier'
import {
  applyFlags,
  type HelmDryRun,
  readApplyMethod,
  readDryRun,
  shouldWait,
  updateFlags,
  validateForceFlags,
  validateWaitFlag,
} from '../release/flags'
import { runHooks } from '../release/hooks'
import { ownedTargets } from '../release/ownership'
import { type Release, timestamp } from '../release/release'
import {
  createRevision,
  isDeployed,
  notFound,
  readHistory,
  setStatus,
  supersede,
  userLabels,
} from '../release/storage'
import { deleteTargets } from '../release/targets'
import { waitUntil } from '../release/wait'

export const rollback: HelmCommand = {
  name: 'rollback',
  short: 'deploy an earlier revision again, by default the previous one',
  usage: '<RELEASE> [REVISION]',
  args: [1],
  flags: [...applyFlags, ...updateFlags],
  *run(call) {
    const [name = '', text = '0'] = call.args
    if (!/^[-+]?\d+$/.test(text)) {
      throw new HelmError(
        `could not convert revision to a number: strconv.Atoi: parsing "${text}": invalid syntax`,
      )
    }
    yield* validateWaitFlag(call)
    validateForceFlags(call)
    yield* rollBackRelease(call, { name, revision: Number(text) }, yield* readDryRun(call))
    yield* call.print('Rollback was a success! Happy Helming!\n')
  },
}

/** Helm's `Rollback.Run`. It copies the stored manifest to a new revision, and renders nothing. */
export function* rollBackRelease(
  call: HelmCall,
  { name, revision }: { name: string; revision: number },
  dryRun: HelmDryRun = 'none',
): Task<void> {
  const history = yield* readHistory(call, name)
  const current = history.at(-1)
  if (!current) throw new HelmError(notFound)
  const wanted = revision || current.version - 1
  const previous = history.find(({ version }) => version === wanted)
  if (!previous) throw new HelmError(`release has no ${wanted} version`)
  const release: Release = {
    ...previous,
    info: {
      first_deployed: current.info.first_deployed,
      last_deployed: timestamp(call),
      description: `Rollback to ${wanted}`,
      status: 'pending-rollback',
      notes: previous.info.notes,
    },
    version: current.version + 1,
    apply_method: readApplyMethod(call, previous),
    labels: userLabels(previous.labels),
  }
  if (dryRun !== 'none') return
  yield* createRevision(call, release, history)
  yield* deploy(call, current, release)
  yield* supersede(call, history.filter(isDeployed))
  yield* setStatus(call, release, { status: 'deployed' })
}

/** As in Helm, a failed hook leaves the revision pending. */
function* deploy(call: HelmCall, current: Release, release: Release): Task<void> {
  const { name } = release
  const originals = yield* ownedTargets(call, current, 'current release')
  const targets = yield* ownedTargets(call, release, 'new release')
  yield* runHooks(call, release, 'pre-rollback')
  const applier = new ReleaseApplier(call, release.apply_method)
  const applyError = yield* failureOf(applier.update(originals, targets))
  if (applyError) {
    const description = `Rollback "${name}" failed: ${applyError}`
    yield* call.log('WARN', description)
    yield* supersede(call, [current])
    yield* setStatus(call, release, { status: 'failed', description })
    if (call.flags.is('cleanup-on-fail')) yield* deleteTargets(call, applier.created)
    throw new HelmError(applyError)
  }
  const waitError = shouldWait(call) && (yield* failureOf(waitUntil(call, targets, 'ready')))
  if (waitError) {
    const description = `Release "${name}" failed: ${waitError}`
    yield* setStatus(call, release, { status: 'failed', description })
    throw new HelmError(`release ${name} failed: ${waitError}`)
  }
  yield* runHooks(call, release, 'post-rollback')
}
