// Table printers for kinds that configure the cluster, and for Scale, after Kubernetes'
// `pkg/printers/internalversion`.
import type { ApiService } from '../api-service'
import type { CertificateSigningRequest } from '../generated/certificates-v1'
import type { ComponentStatus } from '../generated/core-v1'
import type { FlowSchema, PriorityLevelConfiguration } from '../generated/flowcontrol-v1'
import type { IngressClass, IPAddress, ServiceCIDR } from '../generated/networking-v1'
import type { RuntimeClass } from '../generated/node-v1'
import { humanDuration } from '../machinery/time'
import type { KubeObject } from '../object'
import { AGE, age, integer, NAME, NONE, type Printer, printer, text } from './column'

const INGRESS_CLASS = printer<IngressClass>(
  [
    NAME,
    text('Controller', 'Which controller serves ingresses of this class.'),
    text('Parameters', 'An object with further settings for the controller.'),
    AGE,
  ],
  (ingressClass, now) => {
    const { name, annotations } = ingressClass.metadata
    const isDefault = annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true'
    const { controller, parameters } = ingressClass.spec ?? {}
    const { apiGroup } = parameters ?? {}
    const kind = `${parameters?.kind}${apiGroup === undefined ? '' : `.${apiGroup}`}`
    return [
      isDefault ? `${name} (default)` : name,
      controller ?? '',
      parameters ? `${kind}/${parameters.name}` : NONE,
      age(ingressClass, now),
    ]
  },
)

/** As on the real API server, an IPAddress row has an extra age cell without a column. */
const IP_ADDRESS = printer<IPAddress>(
  [NAME, text('ParentRef', 'The object that the address was given to.')],
  (address, now) => {
    const { group, resource, namespace, name } = address.spec?.parentRef ?? {}
    const kind = (group ? `${resource}.${group}` : (resource ?? '')).toLowerCase()
    const parent = [kind, ...(namespace ? [namespace] : []), name ?? ''].join('/')
    return [address.metadata.name, address.spec?.parentRef ? parent : NONE, age(address, now)]
  },
)

const SERVICE_CIDR = printer<ServiceCIDR>(
  [NAME, text('CIDRs', 'Networks that services get their addresses from.'), AGE],
  (range, now) => [range.metadata.name, (range.spec?.cidrs ?? []).join(','), age(range, now)],
)

const RUNTIME_CLASS = printer<RuntimeClass>(
  [NAME, text('Handler', "The runtime's name for this way to run containers."), AGE],
  (runtimeClass, now) => [runtimeClass.metadata.name, runtimeClass.handler, age(runtimeClass, now)],
)

const COMPONENT_STATUS = printer<ComponentStatus>(
  [
    NAME,
    text('Status', 'Whether the component is healthy.'),
    text('Message', 'What the component said.'),
    text('Error', 'Why the component could not be asked.'),
  ],
  ({ metadata, conditions }) => {
    const healthy = conditions?.find(({ type }) => type === 'Healthy')
    const status = healthy?.status === 'True' ? 'Healthy' : 'Unhealthy'
    return [
      metadata.name,
      healthy ? status : 'Unknown',
      healthy?.message ?? '',
      healthy?.error ?? '',
    ]
  },
)

const SIGNING_REQUEST = printer<CertificateSigningRequest>(
  [
    NAME,
    AGE,
    text('SignerName', 'Who shall sign the certificate.'),
    text('Requestor', 'Who asked for the certificate.'),
    text('RequestedDuration', 'How long the certificate shall be valid.'),
    text('Condition', 'What was decided, and whether the certificate is there.'),
  ],
  (request, now) => {
    const { signerName, username, expirationSeconds: seconds } = request.spec
    return [
      request.metadata.name,
      age(request, now),
      signerName || NONE,
      username ?? '',
      seconds === undefined ? NONE : humanDuration(seconds * 1_000_000),
      signingState(request),
    ]
  },
)

/** The Condition column of a CertificateSigningRequest. Denied takes precedence over Approved. */
export function signingState({ status }: CertificateSigningRequest): string {
  const types = new Set((status?.conditions ?? []).map(({ type }) => type))
  const decision = types.has('Denied') ? 'Denied' : types.has('Approved') ? 'Approved' : 'Pending'
  const failed = types.has('Failed') ? ',Failed' : ''
  return `${decision}${failed}${status?.certificate ? ',Issued' : ''}`
}

const FLOW_SCHEMA = printer<FlowSchema>(
  [
    NAME,
    text('PriorityLevel', 'The priority level that takes the requests.'),
    text('MatchingPrecedence', 'The lowest of the schemas that match a request wins.'),
    text('DistinguisherMethod', 'What tells the flows of one schema apart.'),
    AGE,
    text('MissingPL', 'Whether the priority level is missing.'),
  ],
  (schema, now) => {
    const { spec, status } = schema
    const dangling = status?.conditions?.find(({ type }) => type === 'Dangling')
    return [
      schema.metadata.name,
      spec?.priorityLevelConfiguration.name ?? '',
      spec?.matchingPrecedence ?? 0,
      spec?.distinguisherMethod?.type ?? NONE,
      age(schema, now),
      dangling?.status ?? '?',
    ]
  },
)

const PRIORITY_LEVEL = printer<PriorityLevelConfiguration>(
  [
    NAME,
    text('Type', 'Whether requests of this level are limited.'),
    text('NominalConcurrencyShares', "The level's share of the requests served at once."),
    text('Queues', 'How many queues requests wait in.'),
    text('HandSize', 'How many queues one flow may use.'),
    text('QueueLengthLimit', 'How many requests may wait in one queue.'),
    AGE,
  ],
  (level, now) => {
    const { type = '', limited } = level.spec ?? {}
    const queuing = limited?.limitResponse?.queuing
    return [
      level.metadata.name,
      type,
      limited ? (limited.nominalConcurrencyShares ?? 0) : NONE,
      queuing ? (queuing.queues ?? 0) : NONE,
      queuing ? (queuing.handSize ?? 0) : NONE,
      queuing ? (queuing.queueLengthLimit ?? 0) : NONE,
      age(level, now),
    ]
  },
)

const API_SERVICE = printer<ApiService>(
  [
    NAME,
    text('Service', 'Who serves this version; Local: the API server itself.'),
    text('Available', 'Whether it can be reached.'),
    AGE,
  ],
  (apiService, now) => {
    const { service } = apiService.spec ?? {}
    const available = apiService.status?.conditions?.find(({ type }) => type === 'Available')
    const { status = 'Unknown', reason } = available ?? {}
    return [
      apiService.metadata.name,
      service ? `${service.namespace}/${service.name}` : 'Local',
      status !== 'True' && reason ? `${status} (${reason})` : status,
      age(apiService, now),
    ]
  },
)

/** The table that `kubectl get --subresource=scale` prints. */
const SCALE = printer<KubeObject & ScaleParts>(
  [
    { ...NAME, format: '' },
    integer('Desired', 'How many replicas there shall be.'),
    integer('Available', 'How many replicas there are.'),
    AGE,
  ],
  (scale, now) => [
    scale.metadata.name,
    scale.spec?.replicas ?? 0,
    scale.status?.replicas ?? 0,
    age(scale, now),
  ],
)

interface ScaleParts {
  readonly spec?: { readonly replicas?: number }
  readonly status?: { readonly replicas?: number }
}

export const CLUSTER_PRINTERS: { readonly [kind: string]: Printer } = {
  '/ComponentStatus': COMPONENT_STATUS,
  'apiregistration.k8s.io/APIService': API_SERVICE,
  'autoscaling/Scale': SCALE,
  'certificates.k8s.io/CertificateSigningRequest': SIGNING_REQUEST,
  'flowcontrol.apiserver.k8s.io/FlowSchema': FLOW_SCHEMA,
  'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration': PRIORITY_LEVEL,
  'networking.k8s.io/IPAddress': IP_ADDRESS,
  'networking.k8s.io/IngressClass': INGRESS_CLASS,
  'networking.k8s.io/ServiceCIDR': SERVICE_CIDR,
  'node.k8s.io/RuntimeClass': RUNTIME_CLASS,
}
