import type { Pod } from '../../../generated/core-v1'
import type { Labels } from '../../../machinery/selectors'
import { unknownErrorStatus } from '../../../machinery/status'
import { NAMESPACES, PODS } from '../../../resources'
import { type AdmissionAttributes, isCreateOf } from '../attributes'
import { type AdmissionContext, reject } from '../context'
import { type AdmissionPlugin, forbid, mutated } from '../plugin'

const annotation = 'scheduler.alpha.kubernetes.io/node-selector'

/**
 * Adds the node selector in a namespace's annotation to its pods
 * (`plugin/pkg/admission/podnodeselector`). The plugin's configuration file is not simulated.
 */
export const podNodeSelector: AdmissionPlugin = {
  name: 'PodNodeSelector',
  isOffByDefault: true,
  templateReuse: { dependency: selectorOf },
  handles: (target) => isCreateOf(target, PODS),
  mutate(attributes, context) {
    const text = selectorOf(attributes, context)
    if (!text) return undefined
    const pairs = text.split(',').map((pair) => pair.split('=').map((part) => part.trim()))
    const invalid = pairs.find((pair) => pair.length !== 2)
    if (invalid) return reject(unknownErrorStatus(`invalid selector: [${invalid.join(' ')}]`))
    const pod = attributes.object as Pod
    const own = new Map(Object.entries(pod.spec.nodeSelector ?? {}))
    if (pairs.some(([key = '', value]) => (own.get(key) ?? value) !== value)) {
      const reason = 'pod node label selector conflicts with its namespace node label selector'
      return forbid(attributes, reason)
    }
    const nodeSelector: Labels = { ...pod.spec.nodeSelector, ...Object.fromEntries(pairs) }
    const selecting: Pod = { ...pod, spec: { ...pod.spec, nodeSelector } }
    return mutated(selecting)
  },
}

function selectorOf(
  { namespace }: AdmissionAttributes,
  context: AdmissionContext,
): string | undefined {
  return context.get(NAMESPACES, '', namespace)?.metadata.annotations?.[annotation]
}
