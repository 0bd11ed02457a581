// Deletes an object whose immutable field has changed, so that Apply can create it again.
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { claimNameOf } from '#engine/api/storage/claims'
import { formatList } from '#engine/lab/explanations/words'
import { notifyFailure, startKubectl } from '../../commands/kubectl'
import { confirmDataLoss } from '../../commands/objects/confirm-data-loss'
import { dataLossOf } from '../../commands/objects/data-loss'
import { objectArgs } from '../../commands/objects/object-args'
import { stripErrorPrefix } from '../../commands/program'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { namespaceSuffix } from '../../session/objects/listed-objects'
import { kindOfPlural, partsOfPath } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { checkCreation } from './check-creation'
import type { EditorMessage } from './message'
import { type SubmitOptions, submit } from './submit'

export interface Recreation {
  /** The object's kind and name, with its namespace if the name isn't enough. */
  readonly title: string
  /** The object, and then the pods that must be deleted with it. */
  readonly deleted: readonly KubeObject[]
  /** The arguments of the kubectl command that deletes them, and waits until they are gone. */
  readonly args: readonly string[]
  /** What is lost and what is kept apart from data, as whole sentences. */
  readonly effects: string
  /** The sentences about lost data. */
  readonly losses: readonly string[]
}

/** Deleting one of these takes unrelated objects with it, or waits for them without end. */
const NEVER_RECREATED = ['CustomResourceDefinition', 'Namespace', 'Node', 'PersistentVolume']

const PODS_REPLACED = 'Its pods stop before new ones start, and the files in them are lost.'
const WORKLOAD_EFFECTS: { readonly [kind: string]: string } = {
  DaemonSet: PODS_REPLACED,
  Deployment: `${PODS_REPLACED} So is its history.`,
  Job: 'Its pods and their logs are lost, and the Job runs again.',
  ReplicaSet: PODS_REPLACED,
  StatefulSet: PODS_REPLACED,
}
const CONFIG_EFFECT = 'Running pods keep the old values.'
const EFFECTS: { readonly [kind: string]: string } = {
  ...WORKLOAD_EFFECTS,
  ConfigMap: CONFIG_EFFECT,
  Pod: 'Its log and the files in it are lost.',
  Secret: CONFIG_EFFECT,
  Service: 'Its address changes, and requests fail meanwhile.',
}

/** Undefined if the page doesn't offer to delete the object at this API path. */
export function planRecreation(cluster: ClusterStore, path: string): Recreation | undefined {
  const { resource = '', group, version, namespace, name = '' } = partsOfPath(path) ?? {}
  const kind = kindOfPlural(resource, group)
  if (!kind || NEVER_RECREATED.includes(kind)) return undefined
  const apiVersion = group ? `${group}/${version}` : version
  // A claim isn't removed while a pod uses it.
  const users = cluster.pods
    .all()
    .filter((pod) => kind === 'PersistentVolumeClaim' && pod.metadata.namespace === namespace)
    .filter((pod) => mounts(pod, name))
  const deleted = [
    { apiVersion, kind, metadata: { name, ...(namespace && { namespace }) } },
    ...users,
  ]
  const pods = users.map(({ metadata }) => metadata.name)
  const [type, , ...flags] = objectArgs(path)
  const objects =
    pods.length > 0
      ? [`${type}/${name}`, ...pods.map((pod) => `pod/${pod}`), ...flags]
      : objectArgs(path)
  // Otherwise the old pods would still run beside the new ones, or hold their names.
  const cascade = kind in WORKLOAD_EFFECTS ? ['--cascade=foreground'] : []
  const losses = dataLossOf(cluster, { deleted })
  const sentences = [
    EFFECTS[kind],
    kind === 'StatefulSet' && losses.length === 0 && 'Its existing claims stay as they are.',
    pods.length > 0 && `This also deletes each pod that uses it: ${formatList(pods)}.`,
  ]
  return {
    title: `${kind} ${name}${namespaceSuffix(cluster, path)}`,
    deleted,
    args: ['delete', ...objects, ...cascade, '--ignore-not-found'],
    effects: sentences.filter(Boolean).join(' ') || "Changes that aren't in the manifest are lost.",
    losses,
  }
}

const mounts = (pod: Pod, claim: string): boolean =>
  (pod.spec.volumes ?? []).some((volume) => claimNameOf(pod, volume) === claim)

/** `deleted` is the object's title. `messages` replace the editor's, and are undefined to keep those. */
type Deletion = { readonly deleted: string } | { readonly messages?: readonly EditorMessage[] }

const NOTHING_DELETED: EditorMessage = { tone: 'plain', text: 'Nothing was deleted or applied.' }

/**
 * Deletes the object at an API path, if the manifest would then create it again and the user accepts
 * any loss of data. An error of the deletion itself is shown as a notice.
 */
export async function deleteBeforeApply(
  session: Session,
  path: string,
  options: Omit<SubmitOptions, 'action'>,
): Promise<Deletion> {
  const { signal } = options
  const recreation = planRecreation(session.cluster, path)
  if (!recreation) return {}
  const refusals = await findRefusals(session, { path, recreation }, options)
  if (signal.aborted) return {}
  if (refusals.length > 0) return { messages: [...refusals, NOTHING_DELETED] }
  const { title, deleted, effects: text, args } = recreation
  const question = {
    title: `Delete ${title}, and apply again?`,
    submitLabel: 'Delete and apply',
    text,
  }
  if ((await confirmDataLoss(session, { deleted }, question)) === 'declined' || signal.aborted)
    return {}
  const running = startKubectl(session, args)
  signal.addEventListener('abort', running.stop)
  const { code, stderr } = await running.ended
  signal.removeEventListener('abort', running.stop)
  if (signal.aborted || session.ended.aborted) return {}
  if (code !== 0) notifyFailure(session, stripErrorPrefix(stderr))
  return code === 0 ? { deleted: title } : {}
}

/**
 * Returns the reasons why Apply wouldn't replace the deleted objects. The text, and kubectl's namespace,
 * may have changed since Apply was refused.
 */
async function findRefusals(
  session: Session,
  { path, recreation }: { readonly path: string; readonly recreation: Recreation },
  options: Omit<SubmitOptions, 'action'>,
): Promise<readonly EditorMessage[]> {
  const dryRun = await submit(session, { ...options, action: 'dry-run' })
  if (dryRun.immutablePaths.includes(path))
    return checkCreation(session, recreation.deleted, { ...options, outcomes: dryRun.outcomes })
  const errors = dryRun.messages.filter(({ tone }) => tone === 'bad')
  const text = `This text no longer changes an immutable field of ${recreation.title}. Press Apply.`
  const isRead = dryRun.outcomes.some((outcome) => outcome.path === path)
  const isRefused = dryRun.outcomes.some((outcome) => outcome.path === path && outcome.failure)
  return errors.length > 0 && (isRefused || !isRead) ? errors : [{ tone: 'plain', text }]
}
