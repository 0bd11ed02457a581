// Decides how the copy reproduces each pod that isn't ready in the real cluster.
import type { Pod, PodSpec } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { crashLoopExit } from '../../api/workloads/container-restart'
import { containerStatusesOf } from '../../api/workloads/pod-containers'
import { allContainersOf } from './pod-spec'

/** The readiness gate that keeps a pod unready. Nothing sets its condition. */
export const unreadyGate = 'kubarium.io/ready-in-real-cluster'

export type PodFault =
  | { readonly type: 'pull'; readonly image: string }
  | {
      readonly type: 'crash'
      readonly container: string
      readonly image: string
      readonly exitCode: number
    }
  | { readonly type: 'unready' }

export const faultNotes: { readonly [type in PodFault['type']]: string } = {
  pull: "These workloads can't pull an image in the real cluster, and can't here either.",
  crash:
    'A container of these workloads crashes in the real cluster. It exits with the same code here.',
  unready: `These workloads have pods that aren't ready in the real cluster. The readiness gate ${unreadyGate} keeps them unready here.`,
}

const pullReasons = ['ErrImagePull', 'ImagePullBackOff', 'ErrImageNeverPull']

const imageOf = (spec: PodSpec, container: string): string =>
  allContainersOf(spec).find(({ name }) => name === container)?.image ?? ''

/** Whether a pod's volumes and variables existed, because one of its containers has run. */
export const hasStarted = (pod: Pod): boolean =>
  pod.status?.phase === 'Running' ||
  (pod.status?.containerStatuses ?? []).some(
    ({ state, restartCount }) => restartCount > 0 || state?.running || state?.terminated,
  )

/** The images that at least one Node has pulled. */
export const pulledImages = (pods: readonly Pod[]): ReadonlySet<string> =>
  new Set(
    pods.filter(hasStarted).flatMap(({ spec }) => allContainersOf(spec).map((c) => c.image ?? '')),
  )

/**
 * Returns why a pod on a working Node isn't ready. Undefined if it is ready, isn't scheduled yet or
 * has no status.
 */
export function faultOf(pod: Pod, pulled: ReadonlySet<string>): PodFault | undefined {
  if (!pod.spec.nodeName || !pod.status?.phase || isReady(pod)) return undefined
  for (const status of containerStatusesOf(pod)) {
    const { name, ready, state, lastState } = status
    const image = imageOf(pod.spec, name)
    if (!name || !image) continue
    const reason = state?.waiting?.reason ?? ''
    if (pullReasons.includes(reason) && !pulled.has(image)) return { type: 'pull', image }
    const isBackingOff = reason === 'CrashLoopBackOff'
    const exit = isBackingOff ? lastState?.terminated : state?.terminated
    if (!ready && (isBackingOff || exit?.exitCode || crashLoopExit(pod, status))) {
      return { type: 'crash', container: name, image, exitCode: (exit?.exitCode ?? 1) & 0xff }
    }
  }
  return { type: 'unready' }
}
