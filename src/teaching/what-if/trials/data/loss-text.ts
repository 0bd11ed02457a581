import type { PodSpec } from '#engine/api/generated/core-v1'
import { type DataDirectory, mountsOf } from '#engine/lab/calls/data-directory'
import type { DataLoss } from '../../databases'

interface Layout {
  /** Undefined if it isn't known, in which case the container has no lasting volume. */
  readonly directory: DataDirectory | undefined
  readonly isOnHostPath: boolean
  /** Whether the directory is named after a host name that changes with each pod. */
  readonly isPerHost: boolean
}

/** Explains a loss from a pod's volumes. Only a read decides whether there is one. */
export function explainLoss(spec: PodSpec, layout: Layout): Omit<DataLoss, 'workload'> {
  const { directory, isOnHostPath, isPerHost } = layout
  const { path = 'its data directory', volume, hiddenMount } = directory ?? {}
  const claim = `Mount a PersistentVolumeClaim at ${path}${isPerHost ? ', in a StatefulSet' : ''}.`
  const loss = (title: string, reason: string, advice = claim) => ({ title, reason, advice })
  if (!directory) return loss('has no persistent volume', 'its files are deleted with its pod')
  if (!volume) {
    const beside = mountsOf(spec, directory.container).find(({ isLasting }) => isLasting)?.at
    if (!beside) return loss('keeps its data inside its container', `no volume holds ${path}`)
    const reason = `the image keeps ${path} outside the volume at ${hiddenMount ?? beside}`
    return loss('mounts its volume beside its data', reason)
  }
  if (volume.emptyDir || volume.ephemeral) {
    const kind = volume.emptyDir ? 'an emptyDir' : 'an ephemeral volume'
    return loss(`keeps its data on ${kind}`, `${path} is on ${kind}, which is deleted with its pod`)
  }
  if (isPerHost) {
    const reason = 'RabbitMQ names its data directory after the host, and a new pod has a new name'
    const title = "keeps its data under its pod's name"
    return { title, reason, advice: 'Run it in a StatefulSet.', isLeftBehind: true }
  }
  if (isOnHostPath) {
    const reason = `${path} is on a hostPath of ${spec.nodeName}, and the new pod ran on another worker`
    const advice = 'With more than one worker, use a claim whose volume they can all attach.'
    return { title: 'keeps its data on one worker', reason, advice, isLeftBehind: true }
  }
  const advice = 'Check that each new pod mounts the same directory, and that no script empties it.'
  return loss('starts without its data', `the new pod didn't find the old data in ${path}`, advice)
}
