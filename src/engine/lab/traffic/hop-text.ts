import type { TrafficResponse } from '../commands/commands'
import type {
  BalancerHop,
  CertificateHop,
  Hop,
  KernelHop,
  LinkHop,
  NameHop,
  PolicyHop,
  RelayHop,
  RouteHop,
  RuleHop,
  ServerHop,
  ServiceHop,
} from './hops'

/**
 * Drops the `default` namespace from a key: `default/web` becomes `web`, and `Ingress default/shop`
 * becomes `Ingress shop`.
 */
export const shortName = (key: string): string => key.replace(/(^| )default\//, '$1')

/**
 * Returns the pod that produced a response. Behind a proxy, that is the backend pod and not the
 * proxy.
 */
export function respondingPod({
  pod,
  hops = [],
}: Pick<TrafficResponse, 'pod' | 'hops'>): string | undefined {
  for (const hop of hops) {
    if (hop.type === 'server' && hop.status !== undefined && hop.pod && !hop.isDependency)
      return hop.pod
  }
  return pod
}

/** Describes what happened at a hop, in a sentence for the user. */
export function hopText(hop: Hop): string {
  switch (hop.type) {
    case 'call':
      return hop.isOptional
        ? `${shortName(hop.pod)} called ${hop.host} without waiting, because that call is optional.`
        : `${shortName(hop.pod)} received the request, and called ${hop.host}.`
    case 'name':
      return nameText(hop)
    case 'service':
      return serviceText(hop)
    case 'policy':
      return policyText(hop)
    case 'source':
      return `${hop.machine} replaced the source address ${hop.from} with its own, ${hop.to}.`
    case 'hostPort':
      return `Host port ${hop.port} leads to ${hop.to}.`
    case 'balancer':
      return balancerText(hop)
    case 'wire':
      return linkText(hop)
    case 'server':
      return serverText(hop)
    case 'route':
      return routeText(hop)
    case 'kernel':
      return kernelText(hop)
    case 'cloudRoute':
      return `The cloud has no route to the pods on ${hop.node}, so ${hop.fault === 'reply lost' ? 'the reply' : `the request from ${hop.machine}`} was lost.`
    case 'rule':
      return ruleText(hop)
    case 'certificate':
      return certificateText(hop)
    case 'relay':
      return relayText(hop)
  }
}

function nameText(hop: NameHop): string {
  const { machine, name, addresses, gate, className, service, fault } = hop
  if (gate !== undefined) {
    const owner = shortName(gate)
    switch (fault) {
      case 'no class':
        return `${owner} has the host ${name}, but no class, so no controller serves it.`
      case 'unknown class':
        return `${owner} has the host ${name}, but its class ${className} doesn't exist.`
      case 'no controller':
        return `${owner} has the host ${name}, but no controller of class ${className} has given it an address.`
      default:
        return `${name} has no DNS record here. This test used the address of ${owner}, ${addresses.join(', ')}.`
    }
  }
  if (fault === 'silent') return `No name server answered, so ${name} has no address.`
  if (service !== undefined && machine !== 'internet') {
    return `The headless Service ${shortName(service)} has no ready endpoints, so ${name} has no address.`
  }
  if (service !== undefined) {
    return `${name} is the name of a Service, so it resolves only inside the cluster.`
  }
  if (fault) return `The name ${name} doesn't exist.`
  if (hop.isForPods) {
    return `${name} resolves only in pods, not on a node. This test used its address, ${addresses.join(', ')}.`
  }
  return `${name} resolved to ${addresses.join(', ')}.`
}

function serviceText(hop: ServiceHop): string {
  const { service, machine, endpoints, chosen = '', isKept, fault, reach, by } = hop
  const name = `Service ${shortName(service)}`
  if (by !== undefined) {
    if (fault) return `${name} has no ready endpoints, so the controller answered 503.`
    const all =
      endpoints.length === 1 ? 'the only endpoint' : `one of ${endpoints.length} endpoints`
    return `The controller chose ${shortName(chosen)}, ${all} of ${name}.`
  }
  if (fault === 'no endpoints') return `${name} has no ready endpoints, so it refused.`
  if (fault === 'no port') return missingPortText(name, hop)
  if (fault === 'no rule') return `kube-proxy on ${machine} has no rule for ${name}.`
  if (fault === 'not allowed') return `${name} doesn't allow this source address.`
  if (fault) {
    const policy = reach === 'clusterIP' ? 'internalTrafficPolicy' : 'externalTrafficPolicy'
    return `${name} has no endpoint on ${machine}, and its ${policy} is Local.`
  }
  if (isKept) return `${name} kept this client at ${shortName(chosen)} (session affinity).`
  if (hop.isLocal) {
    const local =
      endpoints.length === 1 ? 'the only endpoint' : `one of ${endpoints.length} endpoints`
    return `${name} chose ${shortName(chosen)}, ${local} on this node.`
  }
  const count =
    endpoints.length === 1 ? 'its only endpoint' : `one of ${endpoints.length} endpoints`
  return `${name} chose ${shortName(chosen)}, ${count}.`
}

function missingPortText(name: string, { address, ports = [] }: ServiceHop): string {
  const port = address.slice(address.lastIndexOf(':') + 1)
  const protocol = ports.some((other) => other.startsWith(`${port}/`)) ? 'TCP ' : ''
  return `${name} has no ${protocol}port ${port}. It has ${ports.join(', ') || 'no ports'}.`
}

export const policiesText = (keys: readonly string[]): string =>
  `${keys.length === 1 ? 'NetworkPolicy' : 'NetworkPolicies'} ${keys.map(shortName).join(', ')}`

function policyText({ direction, pod, policies, allowedBy, peer, port }: PolicyHop): string {
  const [isolated, other] = [shortName(pod), shortName(peer)]
  const ends = direction === 'ingress' ? `${other} to ${isolated}` : `${isolated} to ${other}`
  if (allowedBy) return `${policiesText([allowedBy])} allows ${direction} from ${ends}.`
  const verb = policies.length === 1 ? 'allows' : 'allow'
  return `${policiesText(policies)} ${verb} no ${direction} from ${ends} on port ${port}, so it was dropped.`
}

function balancerText({ address, to, fault }: BalancerHop): string {
  if (fault === 'refused') return `The load balancer at ${address} refused.`
  if (fault) return `The load balancer at ${address} dropped it.`
  return `The load balancer at ${address} passed it to ${to}.`
}

const linkFaultTexts: { readonly [fault in NonNullable<LinkHop['fault']>]: string } = {
  timeout: "didn't answer",
  refused: 'refused the connection',
  reset: 'broke off the connection',
  'no route': "can't be reached",
}

function linkText({ machine, to, fault, slowMachine }: LinkHop): string {
  if (slowMachine) return `The request timed out in the slow network of ${slowMachine}.`
  if (fault) return `${to} ${linkFaultTexts[fault]}.`
  if (machine === 'outside') return `The shell runs on ${to}.`
  if (machine === 'internet') return `The request entered the cluster at ${to}.`
  return `The request went from ${machine} to ${to}.`
}

function serverText({ machine, pod, port, status = 200, fault, reason }: ServerHop): string {
  const server = pod === undefined ? machine : shortName(pod)
  if (fault === 'refused') return `Nothing listens on port ${port} of ${server}, so it refused.`
  if (fault === 'silent')
    return `${server} received the request on port ${port}, but didn't answer.`
  if (reason) return `${server} has no free connection: “${reason}”.`
  if (reason === '') return `The program in ${server} ended before it answered.`
  if (fault) return `${server} closed the connection without an answer.`
  return status === 200
    ? `${server} answered on port ${port}.`
    : `${server} answered ${status} on port ${port}.`
}

function kernelText({ machine, sysctl, fault }: KernelHop): string {
  const setting = `${sysctl.replaceAll('/', '.')} is 0`
  if (fault === 'not forwarded') return `${machine} didn't forward it, because ${setting}.`
  const cause = fault === 'no module' ? "br_netfilter isn't loaded" : setting
  return `${cause} on ${machine}, so the reply came from the pod's own address, and the client ignored it.`
}

function routeText({ address, service, fault }: RouteHop): string {
  if (service !== undefined) {
    return `${address} is the ClusterIP of Service ${shortName(service)}, which works only inside the cluster.`
  }
  return fault === 'no route'
    ? `No machine or pod has the address ${address}.`
    : `${address} can't be reached from outside the cluster.`
}

/** Names a proxy's kind of rule: `Ingress of class nginx` or `route of Gateway site`. */
const ruleScopeText = (among: string): string =>
  among.startsWith('class ') ? `Ingress of ${among}` : `route of ${shortName(among)}`

function ruleText(hop: RuleHop): string {
  const { host, path, among, object = '', rule, service = '', status, location, reason } = hop
  const owner = shortName(object)
  const isClass = among.startsWith('class ')
  switch (hop.fault) {
    case 'no host':
      return isClass
        ? `No ${ruleScopeText(among)} has the host ${host}, so the default backend answered ${status}.`
        : `No listener of ${shortName(among)} serves ${host}, so it answered ${status}.`
    case 'no path':
      return `No ${ruleScopeText(among)} matches ${host}${path}, so the answer is ${status}.`
    case 'ignored':
      return isClass
        ? `${owner} has a rule for ${host}${path}, but ${reason}. The controller serves ${among}, so it answered ${status}.`
        : `${owner} isn't served. ${reason}.`
    case 'no backend':
      return `${owner} takes ${host}${path}, but can't pass it on. ${reason}.`
    case 'refused':
      return `${owner} doesn't forward this request, so the answer is ${status}.`
  }
  if (location !== undefined) return `${owner} redirects to ${location} (${status}).`
  const ownerText = isClass ? `${owner} (${among})` : owner
  if (status !== undefined) return `${ownerText} answers ${status} without asking a Service.`
  const ruleName = rule === undefined ? 'The default backend' : `Rule ${rule}`
  return `${ruleName} of ${ownerText} leads to Service ${shortName(service)}.`
}

function certificateText({ host, secret }: CertificateHop): string {
  const cause =
    secret === undefined
      ? `No Secret is named for ${host}`
      : `Secret ${shortName(secret)} has no certificate for ${host}`
  return `${cause}, so the controller showed its own. Browsers refuse it.`
}

function relayText({ tries, status, tlsError }: RelayHop): string {
  if (tlsError) return `TLS to the pod failed, so the controller answered ${status}: ${tlsError}.`
  const times = tries === 1 ? 'once' : `${tries} times`
  return `The controller tried ${times} without success, so it answered ${status}.`
}
