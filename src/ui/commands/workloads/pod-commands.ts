import { controllerOf, splitKey } from '#engine/api/object'
import { type Session, timeOf } from '../../session/owners/session'
import { runLab } from '../lab'
import { sendApiRequest } from '../requests'
import { notifyDone } from '../undo-history'

export async function crashContainer(
  session: Session,
  key: string,
  container: string,
): Promise<void> {
  const { namespace, name } = splitKey(key)
  const command = { type: 'crashContainer', namespace, pod: name, container } as const
  const before = timeOf(session)
  const [result] = await runLab(session, [command])
  if (!result?.ok) return
  const pod = session.cluster.pods.get(key)
  const policy = pod?.spec?.restartPolicy ?? 'Always'
  const next =
    policy === 'Never'
      ? "Its restartPolicy is Never, so it won't restart."
      : 'The kubelet restarts it automatically.'
  notifyDone(session, {
    text: `Crashed ${container} in ${pod ? pod.metadata.name : name}.`,
    subject: { kind: 'pod', key },
    final: { why: next, before },
  })
}

/**
 * Evicts a pod through the Eviction API, as `kubectl drain` does. A PodDisruptionBudget may reject
 * the eviction.
 */
export async function evictPod(session: Session, key: string): Promise<void> {
  const { namespace, name } = splitKey(key)
  const pod = session.cluster.pods.get(key)
  const owner = pod && controllerOf(pod)
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/eviction`
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } }
  const before = timeOf(session)
  if (!(await sendApiRequest(session, { method: 'POST', path, body }))) return
  const why = owner
    ? `${owner.kind} ${owner.name} ${owner.kind === 'ReplicaSet' ? 'replaces it' : 'decides when to replace it'}.`
    : "It has no controller, so it won't be replaced."
  const subject = { kind: 'pod', key } as const
  notifyDone(session, { text: `pod/${name} evicted`, subject, final: { why, before } })
}
