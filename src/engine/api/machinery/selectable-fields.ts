// The fields that each kind supports in field selectors: Kubernetes' field label conversion
// functions and `ToSelectableFields`.

import { fieldOf } from '../../std/plain-object'
import type { KubeObject } from '../object'
import type { FieldTerm } from './selectors'

/** The selectable fields besides `metadata.name` and `metadata.namespace`, by `group/Kind`. */
const SUPPORTED: { readonly [kind: string]: readonly string[] } = {
  '/Pod': [
    'spec.nodeName',
    'spec.restartPolicy',
    'spec.schedulerName',
    'spec.serviceAccountName',
    'spec.hostNetwork',
    'spec.host',
    'status.phase',
    'status.podIP',
    'status.podIPs',
    'status.nominatedNodeName',
  ],
  '/Node': ['spec.unschedulable'],
  '/Namespace': ['status.phase'],
  '/Secret': ['type'],
  '/Service': ['spec.clusterIP', 'spec.type'],
  '/ReplicationController': ['status.replicas'],
  '/Event': [
    'involvedObject.kind',
    'involvedObject.namespace',
    'involvedObject.name',
    'involvedObject.uid',
    'involvedObject.apiVersion',
    'involvedObject.resourceVersion',
    'involvedObject.fieldPath',
    'reason',
    'reportingComponent',
    'source',
    'type',
  ],
  'events.k8s.io/Event': [
    'reason',
    'regarding.kind',
    'regarding.namespace',
    'regarding.name',
    'regarding.uid',
    'regarding.apiVersion',
    'regarding.resourceVersion',
    'regarding.fieldPath',
    'reportingController',
    'type',
  ],
  'batch/Job': ['status.successful'],
  'certificates.k8s.io/CertificateSigningRequest': ['spec.signerName'],
  'resource.k8s.io/ResourceSlice': ['spec.nodeName', 'spec.driver'],
}

/**
 * Cluster-scoped kinds that reject `metadata.namespace` in a field selector. For other
 * cluster-scoped kinds it matches the empty string.
 */
const WITHOUT_NAMESPACE: ReadonlySet<string> = new Set([
  '/Node',
  '/Namespace',
  'certificates.k8s.io/CertificateSigningRequest',
  'resource.k8s.io/ResourceSlice',
])

/**
 * The API server's 400 message for the first field that a kind does not support in field selectors.
 * Undefined if all are supported.
 */
export function unsupportedFieldMessage(
  group: string,
  kind: string,
  terms: readonly FieldTerm[],
): string | undefined {
  const name = `${group}/${kind}`
  const supported = SUPPORTED[name]
  for (const { field } of terms) {
    if (field === 'metadata.name' || supported?.includes(field)) continue
    if (field === 'metadata.namespace' && !WITHOUT_NAMESPACE.has(name)) continue
    if (supported === undefined) {
      return `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"`
    }
    const qualifier = kind === 'ResourceSlice' ? ` for ${group}/v1, Kind=${kind}` : ''
    return `field label not supported${qualifier}: ${field}`
  }
  return undefined
}

/**
 * Whether an object matches every term of a field selector. An absent string field matches the
 * empty string.
 */
export function matchesFields(
  terms: readonly FieldTerm[],
  object: KubeObject,
  customFields?: ReadonlyMap<string, (object: KubeObject) => string>,
): boolean {
  for (const { field, operator, value } of terms) {
    const actual = customFields?.get(field)?.(object) ?? fieldValue(object, field)
    if ((actual === value) !== (operator === '=')) return false
  }
  return true
}

function fieldValue(object: KubeObject, field: string): string {
  switch (field) {
    case 'metadata.name':
      return object.metadata.name
    case 'metadata.namespace':
      return object.metadata.namespace ?? ''
    case 'spec.hostNetwork':
    case 'spec.unschedulable':
      return String(valueAt(object, field) === true)
    case 'status.replicas':
      return String(valueAt(object, field) ?? 0)
    case 'status.successful':
      return String(valueAt(object, 'status.succeeded') ?? 0)
    case 'spec.host':
      return stringOf(valueAt(object, 'spec.nodeName'))
    case 'status.podIPs':
      // `status.podIPs` is accepted in selectors, but its value is always empty.
      return ''
    case 'source':
      return (
        stringOf(valueAt(object, 'source.component')) ||
        stringOf(valueAt(object, 'reportingComponent'))
      )
    default:
      return stringOf(valueAt(object, field))
  }
}

function stringOf(value: unknown): string {
  return value === undefined || value === null ? '' : String(value)
}

function valueAt(object: object, field: string): unknown {
  return field.split('.').reduce<unknown>(fieldOf, object)
}
