import type { Pod } from '../../../generated/core-v1'
import type { Labels } from '../../../machinery/selectors'
import { unknownErrorStatus } from '../../../machinery/status'
import { NAMESPACES, PODS } from '../../../resources'
import { type AdmissionAttributes, isCreateOf } from '../attributes'
import { type AdmissionContext, type AdmissionRejection, reject } from '../context'
import { type AdmissionPlugin, type AdmissionVerdict, allowed, forbid, mutated } from '../plugin'

const annotation = 'scheduler.alpha.kubernetes.io/node-selector'

/**
 * Adds the node selector in a namespace's annotation to its pods
 * (`plugin/pkg/admission/podnodeselector`). `configured` has the default for other namespaces, and
 * the labels that each namespace's pods may select.
 */
export function podNodeSelector(configured: ReadonlyMap<string, string>): AdmissionPlugin {
  const selectorOf = ({ namespace }: AdmissionAttributes, context: AdmissionContext) =>
    context.get(NAMESPACES, '', namespace)?.metadata.annotations?.[annotation] ??
    configured.get('clusterDefaultNodeSelector')
  return {
    name: 'PodNodeSelector',
    templateReuse: { dependency: selectorOf },
    handles: (target) => isCreateOf(target, PODS),
    mutate(attributes, context) {
      const selector = parseSelector(selectorOf(attributes, context))
      if (!(selector instanceof Map)) return selector
      const pod = attributes.object as Pod
      if (ownLabels(attributes).some(([key, value]) => (selector.get(key) ?? value) !== value)) {
        const reason = 'pod node label selector conflicts with its namespace node label selector'
        return forbid(attributes, reason)
      }
      const nodeSelector: Labels = { ...pod.spec.nodeSelector, ...Object.fromEntries(selector) }
      const selecting: Pod = { ...pod, spec: { ...pod.spec, nodeSelector } }
      return mutated(selecting)
    },
    validate(attributes): AdmissionVerdict | undefined {
      const whitelist = parseSelector(configured.get(attributes.namespace))
      if (!(whitelist instanceof Map)) return whitelist
      if (ownLabels(attributes).every(([key, value]) => whitelist.get(key) === value))
        return allowed
      return forbid(
        attributes,
        'pod node label selector labels conflict with its namespace whitelist',
      )
    },
  }
}

const ownLabels = ({ object }: AdmissionAttributes) =>
  Object.entries((object as Pod).spec.nodeSelector ?? {})

/** Undefined if the selector is empty. */
function parseSelector(
  text: string | undefined,
): Map<string, string> | AdmissionRejection | undefined {
  if (!text) return undefined
  const pairs = text.split(',').map((pair) => pair.split('=').map((part) => part.trim()))
  const invalid = pairs.find((pair) => pair.length !== 2)
  if (invalid) return reject(unknownErrorStatus(`invalid selector: [${invalid.join(' ')}]`))
  return new Map(pairs as [string, string][])
}
