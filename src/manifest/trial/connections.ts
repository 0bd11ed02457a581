// Finds the calls that a plan adds or cuts off and that a NetworkPolicy would block. Each gets a new
// rule if the file has a policy for just those pods, and a warning otherwise.
import type { Service } from '#engine/api/generated/core-v1'
import type { Ingress, NetworkPolicy } from '#engine/api/generated/networking-v1'
import type { Direction } from '#engine/api/networking/network-policies'
import { keyOf } from '#engine/api/object'
import type { App, Plan } from '../additions/addition'
import { AppIndex } from '../additions/app-index'
import { append } from '../additions/draft'
import { ingressControllerOf } from '../additions/ingress-controller'
import {
  connectionsThrough,
  evaluate,
  type PlannedConnection,
  type PolicyPeer,
  peerItem,
  selectsByLabel,
} from '../additions/policies'
import { applyPlan, withAdjustment, withWarnings } from './edit-plan'

const directions: readonly Direction[] = ['ingress', 'egress']
const dnsLabels = { 'k8s-app': 'kube-dns' }
const dns: PolicyPeer = {
  name: 'DNS',
  namespace: 'kube-system',
  labels: dnsLabels,
  selector: dnsLabels,
}

/** A call to a Service, with the connections that it needs. */
interface Call {
  readonly service: Service
  readonly connections: readonly PlannedConnection[]
}

/** Yields the calls that the workloads' configuration names, and those of the Ingresses. */
function* callsOf(appIndex: AppIndex): Generator<Call> {
  for (const from of appIndex.workloads) {
    for (const { service, port } of appIndex.callsOf(from)) {
      const lookup = { from, to: dns, port: 53, protocol: 'UDP' }
      yield {
        service,
        connections: [...connectionsThrough(appIndex, service, { from, port }), lookup],
      }
    }
  }
  for (const ingress of appIndex.all<Ingress>('Ingress')) {
    const from = ingressControllerOf(appIndex, ingress)
    for (const { backend } of ingress.spec?.rules?.flatMap(({ http }) => http?.paths ?? []) ?? []) {
      const { name = '', port } = backend?.service ?? {}
      const service = appIndex.find<Service>('Service', name, ingress.metadata.namespace)
      if (!service) continue
      yield {
        service,
        connections: connectionsThrough(appIndex, service, { from, port: port?.number }),
      }
    }
  }
}

/** Returns each connection that a NetworkPolicy blocks, and in which direction. The keys are stable across edits. */
function blockedEnds(appIndex: AppIndex) {
  const blocked = new Map<string, { connection: PlannedConnection; direction: Direction }>()
  if (appIndex.all('NetworkPolicy').length === 0) return blocked
  for (const { service, connections } of callsOf(appIndex)) {
    for (const connection of connections) {
      const { from, to, port } = connection
      const id = [from?.namespace, from?.name, keyOf(service), to.name, port].join(' ')
      for (const direction of directions) {
        if (!evaluate(appIndex, connection, direction).isAllowed)
          blocked.set(`${id} ${direction}`, { connection, direction })
      }
    }
  }
  return blocked
}

/** Returns a rule that allows a connection, and its note. */
function ruleFor(
  { to, port, protocol }: PlannedConnection,
  from: PolicyPeer,
  direction: Direction,
) {
  if (direction === 'ingress') {
    const rule = { from: [peerItem(from, to.namespace)] }
    return { rule, text: `Lets ${from.name} call these pods` }
  }
  // A long answer of DNS comes over TCP.
  const protocols = to === dns ? ['UDP', 'TCP'] : [protocol]
  const ports = protocols.map((one) => ({ port, protocol: one }))
  const rule = { to: [peerItem(to, from.namespace)], ports }
  return { rule, text: `Lets these pods call ${to.name}` }
}

function warningOf({ from, to }: PlannedConnection, { metadata }: NetworkPolicy): string {
  const calls = from
    ? `blocks the calls from ${from.name} to ${to.name}`
    : `may block the ingress controller's calls to ${to.name}`
  return `The NetworkPolicy ${metadata.name} ${calls}.`
}

export function allowNewConnections(app: App, original: Plan): Plan {
  const blockedBefore = blockedEnds(new AppIndex(app))
  let plan = original
  for (const [id, { connection, direction }] of blockedEnds(new AppIndex(applyPlan(app, plan)))) {
    if (blockedBefore.has(id)) continue
    // A rule for an earlier connection may have allowed this one too.
    const appIndex = new AppIndex(applyPlan(app, plan))
    const { policies, isAllowed } = evaluate(appIndex, connection, direction)
    if (isAllowed) continue
    const policy = policies.find((one) => selectsByLabel(one) && appIndex.app.file.includes(one))
    if (!policy || !connection.from) {
      plan = withWarnings(plan, [warningOf(connection, policies[0]!)])
      continue
    }
    const { rule, text } = ruleFor(connection, connection.from, direction)
    const rules = policy.spec[direction]
    const [edit] = append(['spec', direction], rules, rule)
    const note = { text, path: ['spec', direction, rules?.length ?? 0] }
    plan = withAdjustment(app, plan, { ...edit!, object: appIndex.app.file.indexOf(policy), note })
  }
  return plan
}
