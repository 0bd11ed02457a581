// Explains the taint eviction controller's deletions, for the cause record.
import type { Node, Pod, Taint } from '../../../api/generated/core-v1'
import { noExecuteTaints, toleratedSeconds } from '../../../api/workloads/toleration'
import { stepObject } from '../../../client/causes'
import { changeCause, explain, recordTimeout } from '../../../client/decisions'
import type { EventCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'

/**
 * Explains the eviction of a pod by the write that added the taint, and records the end of the
 * pod's toleration. `isSinceTakeover` is true if the taint is older than this controller.
 */
export function explainEviction(
  env: ProcessEnv,
  { pod, node }: { readonly pod: Pod; readonly node: Node },
  isSinceTakeover: boolean,
): EventCause {
  const secondsOf = (taints: readonly Taint[]) => toleratedSeconds(taints, pod.spec.tolerations)
  const taints = noExecuteTaints(node)
  const seconds = secondsOf(taints)
  const key = taints.find((taint) => secondsOf([taint]) === seconds)?.key ?? ''
  const taint = `the ${key.replace('node.kubernetes.io/', '')} taint`
  const tainted = changeCause<Node>(
    env.causes,
    node,
    (old) => secondsOf(noExecuteTaints(old)) > seconds,
  )
  if (seconds === 0) return explain(`saw that the pod doesn't tolerate ${taint}`, tainted, 1)
  const since = isSinceTakeover ? ' after it took over' : ''
  const text = `waited ${seconds} s${since}, as long as {pod} tolerates ${taint}`
  const timeout = { actor: 'taint-eviction-controller', object: stepObject('Pod', pod), text }
  return recordTimeout(env, timeout, tainted)
}
