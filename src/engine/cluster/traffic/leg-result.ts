// Reduces the hops of a leg to its route and outcome.
import { isIpAddress } from '../../api/pki/extensions'
import { type Hop, isFatal } from '../../lab/traffic/hops'
import type { RequestOutcome, RequestResult, RequestRoute } from '../../lab/traffic/requests'
import type { Leg } from '../../node/network/request-trace'
import type { RequestTarget } from '../../node/network/target'
import { outsideKeyword } from '../addresses'

/** Finds the objects that a leg was meant for, where its hops don't name them. */
export interface DestinationLookup {
  serviceNamed(host: string): { readonly key: string; readonly isHeadless: boolean } | undefined
  serviceAt(target: RequestTarget): string | undefined
  podAt(ip: string): string | undefined
  machineName(nameOrIp: string): string
  /** Undefined unless the leg passed a machine whose network can make it time out. */
  slowMachine(): string | undefined
}

type Route = { -readonly [field in keyof RequestRoute]: RequestRoute[field] }

/** `stream` names the traffic stream that sent the request's first leg, if any. */
export function legResult(leg: Leg, lookup: DestinationLookup, stream?: string): RequestResult {
  const { host, destination } = leg
  const route = routeOf(leg)
  if (stream !== undefined && !leg.parent) route.stream = stream
  // The sender is the worker that the first link leads to. A stream keeps its caller, because it can move.
  const worker = leg.caller === outsideKeyword && leg.hops.find((hop) => hop.type === 'wire')?.to
  if (worker && stream === undefined) route.caller = lookup.machineName(worker)
  // A cloud's load balancer has only the address of a machine that never responded.
  if (route.entry) route.entry = lookup.machineName(route.entry)
  const failed = leg.hops.find(isFatal)
  const named = route.service || !host ? undefined : lookup.serviceNamed(host)
  if (named) route.service = named.key
  if (failed && destination && !route.pod) {
    const service = route.service ?? lookup.serviceAt(destination)
    const wasRouted = ['wire', 'kernel', 'cloudRoute', 'policy'].includes(failed.type)
    const pod = wasRouted ? lookup.podAt(destination.host) : undefined
    if (service) route.service = service
    if (pod) route.pod = pod
  }
  if (host && !isIpAddress(host) && isAcrossNamespaces(route)) route.host = host
  if (failed?.type === 'policy') {
    return { route, outcome: 'denied', policies: failed.policies, direction: failed.direction }
  }
  // A headless Service without ready endpoints has no DNS records.
  const hasNoRecords = named?.isHeadless && failed?.type === 'name' && failed.fault === 'unknown'
  const outcome = hasNoRecords ? 'no endpoints' : outcomeOf(leg, failed)
  const slowMachine = outcome === 'timeout' && failed?.type !== 'server' && lookup.slowMachine()
  if (!slowMachine) return { route, outcome }
  // A pod on another machine had no part in the timeout.
  const lastMachine = leg.hops.findLast((hop) => hop.type === 'wire')?.to ?? ''
  if (lookup.machineName(lastMachine) !== slowMachine) delete route.pod
  return { route, outcome, slowMachine }
}

/**
 * Returns the leg that a proxy couldn't send for `leg`, because its rule's Service or port doesn't
 * exist. Undefined if there is none.
 */
export function unsentResult(leg: Leg): RequestResult | undefined {
  const rule = leg.hops.find((hop) => hop.type === 'rule')
  if (rule?.fault !== 'no backend') return undefined
  const route = { caller: `pod/${rule.pod}`, gate: rule.object, service: rule.service }
  return { route, outcome: 'no endpoints' }
}

/** Whether a pod that is no proxy called a Service in another namespace. */
function isAcrossNamespaces({ caller, service, gate }: Route): boolean {
  const [type, namespace] = caller.split('/')
  return type === 'pod' && !gate && service !== undefined && !service.startsWith(`${namespace}/`)
}

const ipOf = (address: string) => address.replace(/^\[|\]?:\d+$/g, '')

function routeOf({ caller, hops, parent, server }: Leg): Route {
  const route: Route = { caller }
  const isExternal = caller === 'internet'
  for (const hop of hops) {
    if (hop.type === 'balancer') route.balancer = ipOf(hop.address)
    else if (hop.type === 'wire' && isExternal) route.entry ??= hop.to
    else if (hop.type === 'hostPort') route.entry ??= hop.machine
    else if (hop.type === 'server' && hop.pod) route.pod = hop.pod
    else if (hop.type === 'policy' && hop.direction === 'ingress') route.pod = hop.pod
    else if (hop.type === 'name' && hop.gate && !server) route.gate = hop.gate
    else if (hop.type === 'service') {
      route.service ??= hop.service
      if (hop.chosen?.includes('/')) route.pod = hop.chosen
      if (hop.reach === 'nodePort') route.entry ??= hop.machine
      if (hop.reach === 'balancer' && isExternal) route.balancer ??= ipOf(hop.address)
    }
  }
  if (server) route.pod = server
  const gate = (parent && gateOf(parent.hops)) ?? gateOf(hops)
  if (gate) route.gate = gate
  return route
}

/** Returns the object whose rule matched. Undefined for the controller's own default backend. */
function gateOf(hops: readonly Hop[]): string | undefined {
  const rule = hops.find((hop) => hop.type === 'rule')
  return rule?.fault !== 'ignored' && rule?.object?.includes('/') ? rule.object : undefined
}

function outcomeOf(leg: Leg, failed: Hop | undefined): RequestOutcome {
  const { status, hasFailedCall } = leg
  if (status > 0 && status < 500) return 'ok'
  if (hasFailedCall || unsentResult(leg)) return 'upstream error'
  if (status > 0) return 'error'
  switch (failed?.type) {
    case 'name':
      return 'no name'
    case 'service':
      if (failed.fault === 'no port') return 'no port'
      return failed.fault === 'not allowed' ? 'denied' : 'no endpoints'
    case 'server':
      return failed.fault === 'silent' ? 'timeout' : 'refused'
    case 'kernel':
      return failed.fault === 'not forwarded' ? 'no forwarding' : 'no bridge netfilter'
    case 'cloudRoute':
      return 'no cloud route'
    case 'route':
      return 'no route'
    case 'balancer':
      return failed.fault === 'refused' ? 'refused' : 'timeout'
    case 'wire':
      return failed.fault === 'reset' ? 'refused' : (failed.fault ?? 'timeout')
    default:
      return 'timeout'
  }
}
