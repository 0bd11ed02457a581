// The flags that several release commands share.

import type { Task } from '../../../sim/task'
import { ignoredGap } from '../../../std/gap'
import type { Flag } from '../../../std/pflag/flags'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { boolFlag, stringFlag } from '../flags'
import { outputFlag } from '../output'
import type { Release } from './release'

export const revisionFlag: Flag = stringFlag('revision', 'use this revision instead of the last', {
  kind: 'int',
})

export const timeoutFlag: Flag = stringFlag(
  'timeout',
  'how long to wait for a hook or the objects',
  { kind: 'duration', default: '5m0s' },
)

export const descriptionFlag: Flag = stringFlag('description', 'the text for "helm history"')

/** The flags of all commands that change a release. */
export const changeFlags: readonly Flag[] = [
  timeoutFlag,
  boolFlag('no-hooks', "don't run hooks"),
  stringFlag('wait', 'wait until the objects are ready, or deleted', {
    bare: 'watcher',
    default: 'hookOnly',
  }),
]

const renamedFlag = (name: string, newName: string) =>
  boolFlag(name, '', { isHidden: true, deprecated: `use --${newName} instead` })

/** The flags of install, upgrade and rollback. */
export const applyFlags: readonly Flag[] = [
  ...changeFlags,
  stringFlag(
    'dry-run',
    'change nothing: with "server", templates can read the cluster; with "client", not',
    { bare: 'unset', default: 'none' },
  ),
  boolFlag('force-conflicts', 'overwrite fields that others, such as kubectl, have changed'),
  boolFlag('force-replace', 'replace objects instead of patching them, with --server-side=false'),
  renamedFlag('force', 'force-replace'),
  boolFlag('wait-for-jobs', 'with --wait, also wait until Jobs have completed'),
]

/** The flags of upgrade and rollback. */
export const updateFlags: readonly Flag[] = [
  boolFlag('cleanup-on-fail', "delete this revision's new objects if it fails"),
  stringFlag('history-max', 'how many revisions to keep, or 0 for all', {
    kind: 'int',
    default: '10',
  }),
  stringFlag('server-side', 'use server-side apply: true, false, or auto for the same as before', {
    default: 'auto',
  }),
]

/** The flags of install and upgrade. */
export const deployFlags: readonly Flag[] = [
  ...applyFlags,
  descriptionFlag,
  outputFlag,
  boolFlag('create-namespace', 'when installing, create the namespace if it is missing'),
  boolFlag('hide-notes', "don't print the chart's notes"),
  boolFlag('hide-secret', "with --dry-run, don't print Secrets"),
  stringFlag('labels', 'labels for the release, such as a=1,b=2', { kind: 'pairs', short: 'l' }),
  boolFlag('render-subchart-notes', 'print the notes of subcharts too'),
  boolFlag('rollback-on-failure', 'wait, and undo the change if it fails'),
  renamedFlag('atomic', 'rollback-on-failure'),
  boolFlag('skip-crds', "don't install the chart's crds/ directory"),
  boolFlag('take-ownership', "adopt existing objects that don't belong to the release"),
  // Only the API server validates, with or without this flag.
  ...defineUnreadFlags({ redundant: 'disable-openapi-validation' }),
]

export const shouldRollBack = (call: HelmCall): boolean =>
  call.flags.is('rollback-on-failure') || call.flags.is('atomic')

export const shouldWait = (call: HelmCall): boolean =>
  !['hookOnly', 'false'].includes(call.flags.text('wait')) || shouldRollBack(call)

export function* validateWaitFlag(call: HelmCall): Task<void> {
  const value = call.flags.text('wait')
  if (value === 'true' || value === 'false') {
    yield* call.log(
      'WARN',
      `--wait=${value} is deprecated (boolean value) and can be replaced with --wait=${value === 'true' ? 'watcher' : 'hookOnly'}`,
    )
  } else if (value === 'legacy') {
    const gap = ignoredGap(
      'option',
      '--wait=legacy',
      "Kubarium doesn't simulate --wait=legacy, and uses --wait=watcher",
    )
    yield* call.printError(`Warning: ${call.env.recordGap(gap)}`)
  } else if (value !== 'watcher' && value !== 'hookOnly') {
    throw new HelmError(
      `invalid argument "${value}" for "--wait" flag: invalid wait input "${value}". Valid inputs are watcher, hookOnly, and legacy`,
    )
  }
}

/** cobra's `MarkFlagsMutuallyExclusive`, which counts a flag that is set to false too. */
export function validateForceFlags({ flags }: HelmCall): void {
  const other = ['force', 'force-replace'].find((name) => flags.has(name))
  if (!other || !flags.has('force-conflicts')) return
  const group = [other, 'force-conflicts']
  throw new HelmError(
    `if any flags in the group [${group.join(' ')}] are set none of the others can be; [${group.toSorted().join(' ')}] were all set`,
  )
}

export type HelmDryRun = 'none' | 'client' | 'server'

export function* readDryRun(call: HelmCall): Task<HelmDryRun> {
  const value = call.flags.text('dry-run')
  if (value === 'none' || value === 'client' || value === 'server') return value
  if (!['unset', 'true', 'false'].includes(value)) {
    throw new HelmError(`invalid dry-run value ("${value}"). Must be "none", "server", or "client"`)
  }
  const mode = value === 'false' ? 'none' : 'client'
  const problem =
    value === 'unset'
      ? '--dry-run is deprecated and should'
      : `boolean '--dry-run=${value}' flag is deprecated and must`
  yield* call.log('WARN', `${problem} be replaced with '--dry-run=${mode}'`)
  return mode
}

/** Reads `--server-side`. `auto` keeps the method of the `previous` revision, if there is one. */
export function readApplyMethod({ flags }: HelmCall, previous?: Release): 'ssa' | 'csa' {
  const value = flags.text('server-side')
  if (value === 'auto') return previous ? (previous.apply_method ?? 'csa') : 'ssa'
  if (value === 'true' || value === 'false') return value === 'true' ? 'ssa' : 'csa'
  throw new HelmError(`invalid/unknown release server-side apply method: ${value}`)
}
