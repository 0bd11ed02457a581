import type { Task } from '../../../sim/task'
import type { HelmCall, HelmCommand } from '../call'
import { HelmError } from '../chart/error'
import { sortByKind, uninstallOrder } from '../chart/manifests'
import { failureOf, inContext } from '../errors'
import { boolFlag, stringFlag } from '../flags'
import { changeFlags, descriptionFlag, shouldWait, validateWaitFlag } from '../release/flags'
import { runHooks } from '../release/hooks'
import { type Release, timestamp } from '../release/release'
import {
  deleteRevisions,
  isDeployed,
  notFound,
  readHistory,
  setStatus,
  supersede,
  updateRevision,
} from '../release/storage'
import { buildTargets, deleteTargets, isKept, type ReleaseObject } from '../release/targets'
import { waitUntil } from '../release/wait'

export const uninstall: HelmCommand = {
  name: 'uninstall',
  aliases: ['del', 'delete', 'un'],
  short: "delete a release's objects and its history",
  usage: 'RELEASE_NAME [...]',
  args: [1],
  flags: [
    ...changeFlags,
    descriptionFlag,
    stringFlag('cascade', 'for dependents: background, foreground or orphan', {
      default: 'background',
    }),
    boolFlag('dry-run', 'only check that the release exists'),
    boolFlag('ignore-not-found', "succeed if the release doesn't exist"),
    boolFlag('keep-history', 'keep the revisions, so that a rollback can restore the release'),
  ],
  *run(call) {
    yield* validateWaitFlag(call)
    const cascade = call.flags.text('cascade')
    const policy = ['Background', 'Foreground', 'Orphan'].find(
      (name) => name.toLowerCase() === cascade,
    )
    if (!policy)
      throw new HelmError(
        `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
      )
    for (const name of call.args) {
      const history = yield* readHistory(call, name)
      if (history.length === 0 && !call.flags.is('ignore-not-found')) {
        throw new HelmError(`uninstall: Release not loaded: ${name}: ${notFound}`)
      }
      const kept = call.flags.is('dry-run') ? [] : yield* uninstallRelease(call, history, policy)
      const lines = kept.map(({ kind, name }) => `[${kind}] ${name}\n`).join('')
      if (lines)
        yield* call.print(`These resources were kept due to the resource policy:\n${lines}\n`)
      yield* call.print(`release "${name}" uninstalled\n`)
    }
  },
}

/** Helm's `Uninstall.Run`. Returns the objects that their resource policy has kept. */
export function* uninstallRelease(
  call: HelmCall,
  history: readonly Release[],
  propagationPolicy?: string,
): Task<ReleaseObject[]> {
  const release = history.at(-1)
  if (!release) return []
  const { name, info } = release
  const keepsHistory = call.flags.is('keep-history')
  if (info.status === 'uninstalled') {
    if (keepsHistory) throw new HelmError(`the release named "${name}" is already deleted`)
    yield* deleteRevisions(call, history)
    return []
  }
  info.status = 'uninstalling'
  info.deleted = timestamp(call)
  info.description = 'Deletion in progress (or silently failed)'
  yield* runHooks(call, release, 'pre-delete')
  yield* updateRevision(call, release)
  const context = `failed to delete release: ${name}`
  const targets = sortByKind(
    yield* inContext(context, buildTargets(call, release.manifest)),
    uninstallOrder,
  )
  const deleted = targets.filter(({ object }) => !isKept(object))
  yield* inContext(context, deleteTargets(call, deleted, propagationPolicy))
  const errors = [
    shouldWait(call) && (yield* failureOf(waitUntil(call, deleted, 'deleted'))),
    yield* failureOf(runHooks(call, release, 'post-delete')),
  ].filter(Boolean)
  if (keepsHistory) {
    const description = call.flags.text('description') || 'Uninstallation complete'
    yield* setStatus(call, release, { status: 'uninstalled', description })
    yield* supersede(call, history.filter(isDeployed))
  } else yield* inContext('uninstall: Failed to purge the release', deleteRevisions(call, history))
  if (errors.length === 0) return targets.filter(({ object }) => isKept(object))
  throw new HelmError(
    `uninstallation completed with ${errors.length} error(s): ${errors.join('; ')}`,
  )
}
