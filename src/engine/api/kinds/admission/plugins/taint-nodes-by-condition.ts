import type { Node } from '../../../generated/core-v1'
import { NODES } from '../../../resources'
import { isCreateOf } from '../attributes'
import { type AdmissionPlugin, allowed, mutated } from '../plugin'

const NOT_READY_TAINT = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }

/**
 * Gives a new Node the not-ready taint, so that no pods are scheduled to it before it reports Ready
 * (`plugin/pkg/admission/nodetaint`).
 */
export const taintNodesByCondition: AdmissionPlugin = {
  name: 'TaintNodesByCondition',
  templateReuse: 'always',
  handles: (target) => isCreateOf(target, NODES),
  mutate({ object }) {
    const node = object as Node
    const taints = node.spec?.taints ?? []
    const { key, effect } = NOT_READY_TAINT
    if (taints.some((taint) => taint.key === key && taint.effect === effect)) return allowed
    const tainted: Node = { ...node, spec: { ...node.spec, taints: [...taints, NOT_READY_TAINT] } }
    return mutated(tainted)
  },
}
