// Finds the NetworkPolicy that keeps a pod from a Service, and the field that is likely wrong.

import type { Pod, Service } from '../../../api/generated/core-v1'
import type { NetworkPolicy } from '../../../api/generated/networking-v1'
import { evaluatePolicies, policyOf } from '../../../api/networking/network-policies'
import type { FieldPath, Source } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import type { PolicyBlock } from '../facts'
import { fieldSource } from '../verdict'
import { dnsService } from './dns-service'
import { backendsOf } from './endpoints'

const dnsPort = 53

export interface Blocker {
  readonly policy: NetworkPolicy
  /** The Service's name, or `DNS`. */
  readonly target: string
  readonly source: Source
}

/** Picks the policy to blame. It prefers one with rules, which was meant to allow the call, to a deny-all policy. */
export function blockingPolicy(
  { objects }: DiagnosisContext,
  { direction, policies }: PolicyBlock,
): NetworkPolicy | undefined {
  const found = policies.flatMap((key) => objects.get<NetworkPolicy>('NetworkPolicy', key) ?? [])
  return found.find(({ spec }) => spec?.[direction]?.length) ?? found[0]
}

/** Undefined unless a NetworkPolicy drops a pod's DNS lookups. */
export function lookupBlocker(context: DiagnosisContext, from: Pod): Blocker | undefined {
  const service = dnsService(context) as Service | undefined
  const found = service && callBlocker(context, from, { service, port: dnsPort, protocol: 'UDP' })
  return found && { ...found, target: 'DNS' }
}

/** Finds the NetworkPolicy that drops a pod's calls to a Service's port, by default its first. Undefined if none. */
export function callBlocker(
  context: DiagnosisContext,
  from: Pod,
  call: { readonly service: Service; readonly port?: number; readonly protocol?: string },
): Blocker | undefined {
  const { service, protocol = 'TCP' } = call
  const { ports = [], clusterIP } = service.spec
  const own = ports.find(
    (one) => one.port === (call.port ?? one.port) && (one.protocol ?? 'TCP') === protocol,
  )
  if (!own && clusterIP !== 'None') return undefined
  const slices = context.objects.slicesOf(service)
  const [{ pod: to, targetPort } = {}] = backendsOf(context, service, { port: own, slices })
  // A headless Service doesn't translate ports.
  const port = (clusterIP === 'None' ? call.port : undefined) ?? targetPort
  const block = to && port ? context.machinery?.policyBlock(from, to, port, protocol) : undefined
  const policy = block && blockingPolicy(context, block)
  if (!to || !port || !policy) return undefined
  const { direction } = block
  const field = wrongField(context, policy, { from, to, port, protocol, direction })
  return { policy, target: service.metadata.name, source: fieldSource(policy, field) }
}

/** Returns the field to blame: a rule's ports or peers if they alone block the connection, or else all rules. */
function wrongField(
  context: DiagnosisContext,
  policy: NetworkPolicy,
  connection: Connection,
): FieldPath {
  const { direction, port } = connection
  const rules = policy.spec[direction] ?? []
  // A rule without its only field allows everything, so that field is blamed only if the policy has no other rule.
  const isOnlyRule = rules.length === 1 && port !== dnsPort
  for (const field of ['ports', direction === 'ingress' ? 'from' : 'to']) {
    const index = rules.findIndex((rule) => {
      const spec = { ...policy.spec, [direction]: [{ ...rule, [field]: [] }] }
      return (
        (isOnlyRule || Object.keys(rule).length > 1) &&
        allows(context, { ...policy, spec }, connection)
      )
    })
    if (index >= 0) return ['spec', direction, index, field]
  }
  return ['spec', direction]
}

type Connection = Pick<PolicyBlock, 'direction'> & {
  readonly from: Pod
  readonly to: Pod
  readonly port: number
  readonly protocol: string
}

function allows(
  { objects }: DiagnosisContext,
  policy: NetworkPolicy,
  { from, to, port, protocol, direction }: Connection,
): boolean {
  const identityOf = ({ metadata: { namespace = '', name, labels = {} } }: Pod) => ({
    namespace,
    name,
    labels,
  })
  const [subject, other] = direction === 'ingress' ? [to, from] : [from, to]
  const resolveNamedPort = (name: string) =>
    to.spec.containers.flatMap(({ ports = [] }) => ports).find((one) => one.name === name)
      ?.containerPort
  const peer = { ip: other.status.podIP ?? '', pod: identityOf(other) }
  const connection = {
    subject: identityOf(subject),
    peer,
    destination: { port, protocol, resolveNamedPort },
  }
  const labelsOf = (namespace: string) => objects.get('Namespace', namespace)?.metadata.labels
  return !!evaluatePolicies([policyOf(policy)], direction, connection, labelsOf)?.allowedBy
}
