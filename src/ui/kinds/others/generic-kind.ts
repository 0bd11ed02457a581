import type { KubeObject } from '../../../api/object'
import type { Kind } from '../kind'
import { conditionsOf, withReason } from '../objects/conditions'

/** One-sentence descriptions of the built-in kinds that have no status to summarize. */
const PURPOSES: { readonly [kind: string]: string } = {
  BackendTLSPolicy: 'Makes Gateways connect to a Service over TLS, and check its certificate.',
  ReferenceGrant: 'Lets routes or Gateways of other namespaces refer to objects in this one.',
  CSIDriver: 'Declares a storage driver, and whether its volumes must be attached to nodes.',
  CSINode: 'Lists the storage drivers that are registered with the kubelet of one node.',
  ServiceAccount: 'An identity for the processes in pods.',
  Role: 'A set of permissions in its namespace.',
  ClusterRole: 'A set of permissions for the whole cluster.',
  RoleBinding: 'Grants permissions in its namespace to users, groups, or service accounts.',
  ClusterRoleBinding:
    'Grants permissions in the whole cluster to users, groups, or service accounts.',
  PriorityClass:
    'A priority for pods. Higher ones are scheduled first and can preempt pods of lower priority.',
  ControllerRevision: 'An earlier pod template, kept for rollbacks.',
  LimitRange: 'Default and allowed resource requests and limits in its namespace.',
  Endpoints: 'The endpoints of a Service in the older form. EndpointSlices replace it.',
}

/** The condition types that best summarize an object of an unknown kind. */
const SUMMARY_CONDITIONS = ['Ready', 'Established', 'Available', 'Complete']

/**
 * The fallback Kind for kinds without their own file. It summarizes an
 * object from its conditions or phase.
 */
export const genericKind = {
  status(object) {
    const conditions = conditionsOf(object) ?? []
    const condition =
      conditions.find(({ type }) => SUMMARY_CONDITIONS.includes(type)) ?? conditions.at(-1)
    if (condition) {
      const { type, status } = condition
      const isGood = status === 'True'
      return {
        tone: isGood ? 'green' : 'amber',
        word: isGood ? type : `${type}: ${status}`,
        sentence: withReason(`Its condition ${type} is ${status}`, condition),
      }
    }
    const { phase } = (object as { status?: { phase?: unknown } }).status ?? {}
    if (typeof phase === 'string' && phase !== '')
      return { tone: 'blue', word: phase, sentence: `Its phase is ${phase}.` }
    return { tone: 'grey', word: 'Stored', sentence: purposeOf(object) }
  },
} satisfies Kind

function purposeOf({ apiVersion = 'v1', kind = '' }: KubeObject): string {
  const isBuiltIn = !apiVersion.includes('/') || /^[a-z]+\/|\.k8s\.io\//.test(apiVersion)
  return (isBuiltIn && PURPOSES[kind]) || 'Stored as written. It has no status.'
}
