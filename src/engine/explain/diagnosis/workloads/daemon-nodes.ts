// Why a DaemonSet leaves nodes without a pod. The controller's own `placement` gives each answer.

import type { DaemonSet } from '../../../api/generated/apps-v1'
import type { Node, PodSpec, Taint } from '../../../api/generated/core-v1'
import { daemonSpec, placement } from '../../../api/workloads/daemon-placement'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { taintText } from '../../../api/workloads/toleration'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { isUsersTaint } from '../pods/node-fit'
import { remark } from '../verdict'

const selectingFields = ['nodeName', 'nodeSelector', 'affinity'] as const

/** Whether a node would get a pod if it had only these taints. */
const wouldRun = (spec: PodSpec, node: Node, ...taints: Taint[]): boolean =>
  placement(spec, { ...node, spec: { ...node.spec, taints } }).shouldRun

/** Undefined if a DaemonSet has pods, and no taint of the user's keeps one away. */
export function daemonNodesRemark(context: DiagnosisContext, set: DaemonSet): Verdict | undefined {
  const spec = daemonSpec(set)
  const nodes = context.objects.list<Node>('Node')
  const hasNone = !set.status?.desiredNumberScheduled
  const barred = nodes.flatMap((node) => {
    const taints = (node.spec?.taints ?? []).filter((one) => hasNone || isUsersTaint(one))
    const taint = taints.find((one) => wouldRun(spec, node) && !wouldRun(spec, node, one))
    return taint ? { machine: node.metadata.name, taint } : []
  })
  // The effect NoSchedule leaves a running pod alone.
  const pods = barred[0] ? context.objects.podsOf(set).filter(isPodActive) : []
  const served = new Set(pods.map((pod) => pod.spec.nodeName))
  const empty = barred.filter(({ machine }) => !served.has(machine))
  const first = empty.find(({ taint }) => isUsersTaint(taint)) ?? empty[0]
  if (first) {
    const taint = taintText(first.taint)
    const machines = empty.flatMap((one) => (taintText(one.taint) === taint ? one.machine : []))
    const source = context.podSource(set, ['spec', 'tolerations'])
    return remark({ type: 'daemonTainted', machines, taint }, source)
  }
  if (!hasNone || nodes.some((node) => wouldRun(spec, node))) return undefined
  const field = selectingFields.find((one) =>
    nodes.some((node) => wouldRun({ ...spec, [one]: undefined }, node)),
  )
  const paths = (field ? [field] : selectingFields).map((one) => ['spec', one])
  return remark({ type: 'noEligibleNode', field }, context.podSource(set, ...paths))
}
