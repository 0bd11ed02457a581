import { controllerOf, type KubeObject } from '#engine/api/object'
import { namespaceSuffix } from '../../session/objects/listed-objects'
import { kindTitle } from '../../session/objects/object-path'
import { type Session, timeOf } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import { kubectl } from '../kubectl'
import { getApiObject } from '../requests'
import { DATA_IS_GONE, notifyDone } from '../undo-history'
import { confirmDataLoss, confirmUndo } from './confirm-data-loss'
import { objectArgs } from './object-args'
import { recreateObject } from './recreate-object'

interface Deletion {
  readonly path: string
  readonly subject: Subject
  /** Whether to skip the grace period, as `kubectl delete --force` does. */
  readonly isForced?: boolean
}

/**
 * Runs `kubectl delete`, after a question if that destroys data. Undo recreates the object, unless it
 * had a controller, contained others or held data.
 */
export async function deleteObject(session: Session, deletion: Deletion): Promise<void> {
  const { path, subject, isForced } = deletion
  const before = await getApiObject(session, path)
  if (!before) return
  const name = before.kind === 'Pod' ? `Pod ${before.metadata.name}` : kindTitle(subject)
  const title = name + namespaceSuffix(session.cluster, path)
  const question = { title: `Delete ${title}?`, submitLabel: 'Delete' }
  const consent = await confirmDataLoss(session, { deleted: [before] }, question)
  if (consent === 'declined') return
  const time = timeOf(session)
  const force = isForced ? ['--force'] : []
  // Don't wait for the deletion, so that the notice appears at once. The stage shows the object
  // terminating.
  const object = objectArgs(path, session.attachment !== undefined)
  const args = ['delete', ...object, ...force, '--wait=false']
  if (!(await kubectl(session, args))) return
  const text = `${isForced ? 'Force deleted' : 'Deleted'} ${title}.`
  const why = irreversibleReason(before) ?? (consent === 'confirmed' ? DATA_IS_GONE : undefined)
  const undo = {
    undoes: `create ${title} again`,
    confirm: () => confirmUndo(session, { written: [before] }),
    undo: () => undoDeletion(session, path, subject, before),
  }
  notifyDone(session, { text, subject, ...(why ? { final: { why, before: time } } : { undo }) })
}

function irreversibleReason(object: KubeObject): string | undefined {
  const owner = controllerOf(object)
  const { kind = '' } = object
  if (owner?.kind === 'Node') return "It's a static pod, so the kubelet recreates it."
  if (owner) return `You can't undo this, but its ${owner.kind} creates a new one if needed.`
  if (kind === 'Namespace')
    return "You can't undo this. Everything in the namespace is deleted too."
  if (kind === 'CustomResourceDefinition')
    return "You can't undo this. All objects of its kind are deleted too."
  return undefined
}

async function undoDeletion(
  session: Session,
  path: string,
  subject: Subject,
  before: KubeObject,
): Promise<void> {
  const title = kindTitle(subject) + namespaceSuffix(session.cluster, path)
  const failure = await recreateObject(session, path, before)
  const text = failure
    ? `Couldn't create ${title} again. ${failure}`
    : `Created ${title} again with ${describeDifferences(before.kind ?? '')}.`
  notifyDone(session, { text, subject, tone: failure ? 'bad' : 'good' })
}

function describeDifferences(kind: string): string {
  if (kind === 'Pod') return 'a new UID and IP, possibly on another node'
  const workloads = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob']
  if (workloads.includes(kind)) return 'a new UID, no history and new pods'
  return 'a new UID'
}
