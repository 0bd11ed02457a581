// Deletes an object whose immutable field has changed, so that Apply can create it again.
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { claimNameOf } from '../../../api/storage/claims'
import { formatList } from '../../../lab/explanations/words'
import { notifyFailure, startKubectl } from '../../commands/kubectl'
import { objectArgs } from '../../commands/objects/object-args'
import { stripErrorPrefix } from '../../commands/program'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { kindOfPlural, partsOfPath } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import type { SubmitOptions } from './submit'

export interface Recreation {
  readonly kind: string
  readonly name: string
  /** The arguments of the kubectl command that deletes the object, and waits until it is gone. */
  readonly args: readonly string[]
  /** What is lost and what is kept, as whole sentences. */
  readonly loss: string
  /** Whether a bound claim is deleted. */
  readonly losesData: boolean
}

/** Deleting one of these takes unrelated objects with it, or waits for them without end. */
const NEVER_RECREATED = ['CustomResourceDefinition', 'Namespace', 'Node', 'PersistentVolume']

const PODS_REPLACED = 'Its pods stop before new ones start, and the files in them are lost.'
const WORKLOAD_LOSSES: { readonly [kind: string]: string } = {
  DaemonSet: PODS_REPLACED,
  Deployment: `${PODS_REPLACED} So is its history.`,
  Job: 'Its pods and their logs are lost, and the Job runs again.',
  ReplicaSet: PODS_REPLACED,
  StatefulSet: PODS_REPLACED,
}
const CONFIG_LOSS = 'Running pods keep the old values.'
const LOSSES: { readonly [kind: string]: string } = {
  ...WORKLOAD_LOSSES,
  ConfigMap: CONFIG_LOSS,
  Pod: 'Its log and the files in it are lost.',
  Secret: CONFIG_LOSS,
  Service: 'Its address changes, and requests fail meanwhile.',
}

/** Undefined if the page doesn't offer to delete the object at this API path. */
export function planRecreation(cluster: ClusterStore, path: string): Recreation | undefined {
  const { resource = '', group, namespace, name = '' } = partsOfPath(path) ?? {}
  const kind = kindOfPlural(resource, group)
  if (!kind || NEVER_RECREATED.includes(kind)) return undefined
  const isNear = ({ metadata }: KubeObject) => metadata.namespace === namespace
  const claims = cluster.persistentVolumeClaims.all().filter(isNear)
  const isClaim = kind === 'PersistentVolumeClaim'
  const lost = claims.filter(
    ({ metadata, spec }) =>
      spec?.volumeName &&
      (isClaim
        ? metadata.name === name
        : metadata.ownerReferences?.some((owner) => owner.kind === kind && owner.name === name)),
  )
  // A claim isn't removed while a pod uses it.
  const users = isClaim ? cluster.pods.all().filter((pod) => isNear(pod) && mounts(pod, name)) : []
  const pods = users.map(({ metadata }) => metadata.name)
  const [type, , ...flags] = objectArgs(path)
  const objects =
    pods.length > 0
      ? [`${type}/${name}`, ...pods.map((pod) => `pod/${pod}`), ...flags]
      : objectArgs(path)
  // Otherwise the old pods would still run beside the new ones, or hold their names.
  const cascade = kind in WORKLOAD_LOSSES ? ['--cascade=foreground'] : []
  const sentences = [
    LOSSES[kind],
    ...lost.map((claim) => dataLoss(cluster, claim)),
    kind === 'StatefulSet' && lost.length === 0 && 'Its existing claims stay as they are.',
    pods.length > 0 && `This also deletes each pod that uses it: ${formatList(pods)}.`,
  ]
  return {
    kind,
    name,
    args: ['delete', ...objects, ...cascade, '--ignore-not-found'],
    loss: sentences.filter(Boolean).join(' ') || "Changes that aren't in the manifest are lost.",
    losesData: lost.length > 0,
  }
}

const mounts = (pod: Pod, claim: string): boolean =>
  (pod.spec.volumes ?? []).some((volume) => claimNameOf(pod, volume) === claim)

function dataLoss(cluster: ClusterStore, { metadata, spec }: PersistentVolumeClaim): string {
  const volume = cluster.persistentVolumes.get(spec?.volumeName ?? '')
  return volume?.spec?.persistentVolumeReclaimPolicy === 'Retain'
    ? `The data of claim ${metadata.name} stays on its volume, but a new claim can't bind to that.`
    : `The data of claim ${metadata.name} is lost.`
}

/**
 * Deletes the object at an API path, unless `objects` no longer has it. Returns whether Apply may
 * follow. An error is shown as a notice.
 */
export async function deleteBeforeApply(
  session: Session,
  path: string,
  { objects, signal }: Pick<SubmitOptions, 'objects' | 'signal'>,
): Promise<boolean> {
  const recreation = planRecreation(session.cluster, path)
  const { namespace, name } = partsOfPath(path) ?? {}
  const isWritten = objects.some(({ value }) => {
    const { kind, metadata } = value as Partial<KubeObject>
    const isElsewhere = namespace && metadata?.namespace && metadata.namespace !== namespace
    return kind === recreation?.kind && metadata?.name === name && !isElsewhere
  })
  if (!recreation || !isWritten || signal.aborted) return !signal.aborted
  const running = startKubectl(session, recreation.args)
  signal.addEventListener('abort', running.stop)
  const { code, stderr } = await running.ended
  signal.removeEventListener('abort', running.stop)
  if (signal.aborted || session.ended.aborted) return false
  if (code !== 0) notifyFailure(session, stripErrorPrefix(stderr))
  return code === 0
}
