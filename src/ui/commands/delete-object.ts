import type { Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../api/object'
import { podName } from '../kinds/pod/names'
import { kindOfPlural, kindTitle, type PathParts, partsOfPath } from '../session/object-path'
import { type Session, timeOf } from '../session/session'
import type { Subject } from '../session/ui-state'
import { createAgain } from './create-again'
import { inNamespace, kubectl } from './kubectl'
import { read } from './requests'
import { notifyDone } from './undo-history'

interface Deletion {
  readonly path: string
  readonly subject: Subject
  /** Whether to skip the grace period, as `kubectl delete --force` does. */
  readonly isForced?: boolean
}

/**
 * Runs `kubectl delete`. Undo recreates the object, unless it had a controller or was a Namespace.
 */
export async function deleteObject(session: Session, deletion: Deletion): Promise<void> {
  const { path, subject, isForced } = deletion
  const time = timeOf(session)
  const before = await read(session, path)
  if (!before) return
  const force = isForced ? ['--force'] : []
  // Don't wait: the notice appears at once, and the stage shows the termination.
  const words = ['delete', ...typedObject(path), ...force, '--wait=false']
  if (!(await kubectl(session, words))) return
  const what = before.kind === 'Pod' ? `Pod ${podName(before as Pod)}` : kindTitle(subject)
  const text = `${isForced ? 'Force deleted' : 'Deleted'} ${what}.`
  const why = finalReason(before)
  const undo = {
    undoes: `create ${what} again`,
    undo: () => remake(session, path, subject, before),
  }
  notifyDone(session, { text, subject, ...(why ? { final: { why, before: time } } : { undo }) })
}

/** The kubectl arguments that identify an object: `pod web-1 -n shop`. */
function typedObject(path: string): readonly string[] {
  const { resource, group, namespace, name } = partsOfPath(path) as PathParts
  const kind = kindOfPlural(resource)?.toLowerCase() ?? `${resource}.${group}`
  return [kind, name, ...(namespace === '' ? [] : inNamespace(namespace))]
}

function finalReason(object: KubeObject): string | undefined {
  const owner = controllerOf(object)
  const { kind = '' } = object
  if (owner?.kind === 'Node') return "It's a static pod, so the kubelet recreates it."
  if (owner) return `You can't undo this, but its ${owner.kind} creates a new one if needed.`
  if (kind === 'Namespace')
    return "You can't undo this. Everything in the namespace is deleted too."
  return undefined
}

async function remake(
  session: Session,
  path: string,
  subject: Subject,
  before: KubeObject,
): Promise<void> {
  const what = kindTitle(subject)
  const failure = await createAgain(session, path, before)
  const text = failure
    ? `Couldn't create ${what} again. ${failure}`
    : `Created ${what} again with ${newParts(before.kind ?? '')}.`
  notifyDone(session, { text, subject, tone: failure ? 'bad' : 'good' })
}

function newParts(kind: string): string {
  if (kind === 'Pod') return 'a new UID and IP, possibly on another node'
  const workloads = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob']
  if (workloads.includes(kind)) return 'a new UID, no history and new pods'
  return 'a new UID'
}
