import type { KubeObject } from '../../api/object'
import type { Write } from '../../client/causes'
import { pluralize } from '../../lab/explanations/words'
import type { HelmRevision } from '../../lab/inspections/helm-release'
import type { CauseStep } from '../../sim/causes'
import { changesStatus, helmAction, writtenRevision } from '../stories/helm-steps'
import type { Context } from './context'
import { namesOrCount, reportAction, subjectOf } from './narrator'

/** The kinds whose creation and deletion get a prominent caption. Other kinds appear only in the transcript. */
const newsKinds = ['Pod', 'Job', 'CronJob', 'ReplicaSet', 'Namespace']

/** Adds the caption for a write of the user, or of an unknown actor, that no narrator has reported. */
export function narrateUserWrite(
  context: Context,
  write: Pick<Write, 'before' | 'after' | 'subresource'>,
  step: CauseStep,
): void {
  const revision = writtenRevision(step)
  if (revision) {
    if (changesStatus(step, revision)) narrateRevision(context, revision)
    return
  }
  const { before, after, subresource } = write
  // An eviction first adds a condition to the pod, and then deletes it.
  if (subresource === 'eviction' && step.verb !== 'evict') return
  const object = (after ?? before) as KubeObject
  const { kind = '', metadata } = object
  const isDeletion = step.verb === 'delete' || step.verb === 'evict'
  // A finalizer keeps the object until its controller has cleaned up. A pod only needs time to stop.
  const deleted = after && kind !== 'Pod' ? 'marked for deletion' : 'deleted'
  const verb = isDeletion ? deleted : before ? 'changed' : 'created'
  const isMinor = verb === 'changed' || !newsKinds.includes(kind)
  const key = `${verb} ${metadata.namespace} ${isMinor}`
  context.group(key, `${kind} ${context.index.nameOf(object)}`, (names) => ({
    tone: 'plain',
    reason: isDeletion ? 'Deleted' : before ? 'Changed' : 'Created',
    text: `${namesOrCount(names, 'object')} ${pluralize(names.length, 'was')} ${verb}.`,
    action: { verb: `was ${verb}`, objects: names },
    subjects: after ? [subjectOf(after)] : [],
    namespace: metadata.namespace,
    isInput: step.actor === 'user',
    isMinor,
  }))
}

function narrateRevision(context: Context, revision: HelmRevision): void {
  const { status, namespace } = revision
  if (status === 'superseded') return
  const isInput = status.startsWith('pending-') || status === 'uninstalling'
  context.add({
    tone: status === 'failed' ? 'bad' : 'plain',
    reason: 'Helm',
    ...reportAction('Helm', helmAction(revision)),
    namespace,
    isInput,
    // Without --wait, Helm marks a release as deployed at once, so the captions of its rollout matter more.
    isMinor: !isInput && status !== 'failed',
  })
}
