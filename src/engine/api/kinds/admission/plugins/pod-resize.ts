import type { Pod } from '../../../generated/core-v1'
import { mustQuantity, quantityMilliValue, quantityValue } from '../../../machinery/quantity'
import { NODES, PODS } from '../../../resources'
import { podAmounts } from '../../../workloads/pod-resources'
import { isResource } from '../attributes'
import { reject } from '../context'
import { type AdmissionPlugin, allowed, forbid } from '../plugin'

const units = { cpu: quantityMilliValue, memory: quantityValue }

/**
 * Refuses a resize that could never fit on the pod's node (`plugin/pkg/admission/podresize`). The
 * kubelet decides whether it fits now.
 */
export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  templateReuse: 'always',
  handles: (target) => target.subresource === 'resize' && isResource(target, PODS),
  validate(attributes, context) {
    const { metadata, spec } = attributes.object as Pod
    const isUnchanged = metadata.generation === attributes.oldObject?.metadata.generation
    if (!spec.nodeName || isUnchanged) return allowed
    const node = context.get(NODES, '', spec.nodeName)
    if (!node) return forbid(attributes, `node "${spec.nodeName}" not found`)
    const requests = podAmounts(spec, 'requests')
    const excesses = Object.entries(units).flatMap(([name, toNumber]) => {
      const requested = toNumber(requests.get(name) ?? mustQuantity(0))
      const allocatable = toNumber(mustQuantity(node.status?.allocatable?.[name] ?? 0))
      return requested > allocatable
        ? `${name}, requested: ${requested}, allocatable: ${allocatable}`
        : []
    })
    if (excesses.length === 0) return allowed
    const { status } = forbid(
      attributes,
      `node didn't have enough allocatable resources: ${excesses.join('; ')}`,
    )
    return reject({
      ...status,
      details: { ...status.details, causes: [{ reason: 'NodeCapacity' }] },
    })
  },
}
