import type { Binding } from '../../../generated/core-v1'
import { NODES, PODS } from '../../../resources'
import { addFields } from '../../copy-on-write'
import { isResource } from '../attributes'
import { type AdmissionPlugin, mutated } from '../plugin'

const topologyLabels = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region']

/**
 * Copies the target node's zone and region labels to a Binding, which passes its labels on to the
 * pod (`plugin/pkg/admission/podtopologylabels`).
 */
export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  templateReuse: 'rerun',
  handles: (target) => isResource(target, PODS) && target.subresource === 'binding',
  mutate({ object }, context) {
    const binding = object as Binding
    const nodeLabels = context.get(NODES, '', binding.target?.name ?? '')?.metadata.labels
    let { labels } = binding.metadata
    for (const key of topologyLabels) {
      const value = nodeLabels?.[key]
      if (value === undefined || labels?.[key] === value) continue
      labels = addFields(labels ?? {}, { [key]: value })
    }
    if (labels === binding.metadata.labels) return undefined
    return mutated({ ...binding, metadata: addFields(binding.metadata, { labels }) })
  },
}
