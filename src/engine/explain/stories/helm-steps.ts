// Helm's writes to the Secrets in which it stores the revisions of a release.
import { writeOf } from '../../client/causes'
import {
  type HelmRevision,
  managingRelease,
  storedRevision,
} from '../../lab/inspections/helm-release'
import type { CauseRecord, CauseStep } from '../../sim/causes'
import { chainTo } from './chain'
import type { Clause } from './clause'

/** Returns the revision that a write of the user stored. Undefined for any other step. */
export function writtenRevision(step: CauseStep): HelmRevision | undefined {
  const after = step.actor === 'user' ? writeOf(step)?.after : undefined
  return after && storedRevision(after)
}

/** Whether the step changed a Helm revision's status. For each hook, Helm saves it with the same status. */
export function changesStatus(step: CauseStep, { status }: HelmRevision): boolean {
  return writeOf(step)?.before?.metadata.labels?.status !== status
}

/** Returns what a revision's status means, as the predicate of a sentence about Helm. */
export function helmAction({ name, revision, status }: HelmRevision): string {
  switch (status) {
    case 'pending-install':
      return `began to install release ${name}`
    case 'pending-upgrade':
      return `began to upgrade release ${name} to revision ${revision}`
    case 'pending-rollback':
      return `began to roll back release ${name}, as the new revision ${revision}`
    case 'uninstalling':
      return `began to uninstall release ${name}`
    default:
      return `marked revision ${revision} of release ${name} as ${status}`
  }
}

export function describeRevision(step: CauseStep, revision: HelmRevision): Clause {
  const { kind = '', name = '' } = step.object ?? {}
  const stored = step.verb === 'create' ? `. It saved the manifests in ${kind} ${name}` : ''
  const isRoutine = revision.status === 'superseded' || !changesStatus(step, revision)
  return {
    topic: `${step.id}`,
    kind,
    subjects: [name],
    text: helmAction(revision) + stored,
    weight: isRoutine ? 'routine' : undefined,
  }
}

/** Returns the typed `helm` command that caused a write to a release's object, if there is one. */
export function helmCommandOf(record: CauseRecord, step: CauseStep): CauseStep | undefined {
  const write = writeOf(step)
  const object = write?.after ?? write?.before
  if (!object || !(storedRevision(object) ?? managingRelease(object))) return undefined
  const line = chainTo(record, step).steps.findLast(({ verb }) => verb === 'typeLine')
  return /\bhelm\s/.test(line?.text ?? '') ? line : undefined
}
