import { shortName } from './hop-text'
import {
  type Hop,
  hopsOfCall,
  type NameHop,
  type RuleHop,
  type ServerHop,
  type ServiceHop,
} from './hops'

const isSuccess = (status: number): boolean => status >= 200 && status < 300

/**
 * Suggests how the user can fix a request that failed or got an unsuccessful response. Undefined if
 * there is nothing to suggest.
 */
export function suggestFix(hops: readonly Hop[], status: number): string | undefined {
  const failedHops = hops.filter((hop) => 'fault' in hop)
  // A failure that a proxy recovered from by retrying needs no fix.
  const failedHop = isSuccess(status)
    ? failedHops.find(({ type }) => type === 'certificate')
    : failedHops.find(({ type }) => type !== 'certificate' || (status === 0 && !failedHops[1]))
  if (!failedHop) return isSuccess(status) ? undefined : fixForResponse(hops)
  const isViaService = hopsOfCall(hops, hops.indexOf(failedHop)).some(
    ({ type }) => type === 'service',
  )
  // A deleted pod is removed from its Service's endpoints, but nodes learn of that a moment later.
  if (isViaService && failedHop?.type === 'route' && failedHop.fault === 'no route') {
    return 'The pod had stopped, but the node still sent requests to it. Add a preStop hook that sleeps 5 s, so that it stops later.'
  }
  if (isViaService && failedHop?.type === 'server' && failedHop.fault === 'refused') {
    return 'Check the targetPort of the Service. If only rollouts fail, add a preStop hook that sleeps 5 s.'
  }
  return fixForHop(failedHop)
}

/** Suggests a fix for a 404, a redirect or a server error, when no hop of the request failed. */
function fixForResponse(hops: readonly Hop[]): string | undefined {
  const rule = hops.find((hop) => hop.type === 'rule')
  for (const hop of hops) {
    if (
      hop.type === 'server' &&
      hop.status === 404 &&
      !hop.isDependency &&
      rule &&
      hop.pod !== rule.pod &&
      hop.pod
    ) {
      const rewrite = rule.among.startsWith('class ')
        ? 'the annotation nginx.ingress.kubernetes.io/rewrite-target'
        : 'a URLRewrite filter'
      return `${shortName(hop.pod)} has nothing at ${rule.path}. To send it another path, use ${rewrite}.`
    }
    if (hop.type === 'rule' && hop.location) return `Test ${hop.location} to follow the redirect.`
    if (hop.type === 'server' && hop.pod && (hop.status ?? 0) >= 500) {
      return `The program in ${shortName(hop.pod)} failed. Its logs may say why.`
    }
  }
  return undefined
}

function fixForHop(hop: Hop): string | undefined {
  if (!('fault' in hop) || hop.fault === undefined) return undefined
  switch (hop.type) {
    case 'name':
      return fixForName(hop)
    case 'service':
      return fixForService(hop)
    case 'policy': {
      const { direction, pod, peer } = hop
      const preposition = direction === 'ingress' ? 'from' : 'to'
      return `Add a NetworkPolicy for ${shortName(pod)} that allows ${direction} ${preposition} ${shortName(peer)}.`
    }
    case 'balancer':
      return 'Check the ports of the Service, and whether its nodes are healthy.'
    case 'wire':
      return `Check whether ${hop.to} is on, and its connections.`
    case 'server':
      if (hop.reason) return "Let its clients keep fewer connections, or raise the server's limit."
      if (hop.reason === '') return 'Check why it ended, and whether it stops gracefully.'
      return serverFixes[hop.fault]
    case 'kernel':
      return hop.fault === 'no module'
        ? `Run modprobe br_netfilter on ${hop.machine}.`
        : `Run sysctl -w ${hop.sysctl.replaceAll('/', '.')}=1 on ${hop.machine}.`
    case 'cloudRoute':
      return "The route controller creates a missing route. It needs a running cloud controller manager, and the provider's API."
    case 'route':
      return hop.fault === 'no route'
        ? 'Check the address. A deleted pod takes its address with it.'
        : 'Expose it with a Service of type NodePort or LoadBalancer, or with an Ingress.'
    case 'rule':
      return fixForRule(hop)
    case 'certificate':
      return hop.secret === undefined
        ? `Name a Secret for ${hop.host} under spec.tls of its Ingress.`
        : `Create Secret ${shortName(hop.secret)} with a certificate for ${hop.host}.`
    case 'relay':
      return hop.tlsError
        ? "Compare the BackendTLSPolicy with the pod's certificate."
        : 'Check whether its endpoints answer.'
    default:
      return undefined
  }
}

const serverFixes: { readonly [fault in NonNullable<ServerHop['fault']>]: string } = {
  refused: 'Check which port the program listens on.',
  closed: 'The program expects another protocol.',
  silent: 'Check its logs, its use of CPU, and whether the services that it depends on respond.',
}

function fixForName({ fault, gate = '', className }: NameHop): string {
  switch (fault) {
    case 'silent':
      return 'Check the CoreDNS pods, and that egress policies allow port 53.'
    case 'no controller':
      return `Install a controller for class ${className}, or choose another class.`
    case 'no class':
    case 'unknown class':
      return `Set ingressClassName of ${shortName(gate)} to a class that “kubectl get ingressclass” lists.`
    default:
      return 'Check the spelling. From another namespace, use SERVICE.NAMESPACE.'
  }
}

/**
 * Builds a command such as `kubectl describe httproute tea -n shop` from a kind and a
 * `namespace/name` key.
 */
function kubectlDescribeCommand(kind: string, key: string): string {
  const [namespace = '', name = ''] = key.split('/')
  return `kubectl describe ${kind.toLowerCase()} ${name} -n ${namespace}`
}

function fixForRule({ fault, host, path, among, object = '' }: RuleHop): string {
  const [kind = '', key = ''] = object.split(' ')
  const isClass = among.startsWith('class ')
  switch (fault) {
    case 'no host':
      return isClass
        ? 'Use a host that an Ingress has, or add one without a host.'
        : `Add a listener for ${host}.`
    case 'no path':
      return `Add a rule for the path ${path}, or a default backend.`
    case 'ignored':
      return isClass
        ? `Set ingressClassName of ${shortName(object)} to ${among.slice('class '.length)}.`
        : `To see its conditions, run “${kubectlDescribeCommand(kind, key)}”.`
    case 'no backend':
      return `Check the name and the port of the Service in ${shortName(object)}.`
    default:
      return `Check the ${isClass ? 'annotations' : 'filters and weights'} of ${shortName(object)}.`
  }
}

function fixForService({ fault, reach }: ServiceHop): string {
  if (fault === 'no endpoints') {
    return 'Check the selector and the port names of the Service, and whether its pods are ready.'
  }
  if (fault === 'no port') return 'Use a port that the Service has.'
  if (fault === 'not allowed') return "Add the client's range to loadBalancerSourceRanges."
  const policy = reach === 'clusterIP' ? 'internalTrafficPolicy' : 'externalTrafficPolicy'
  return `Run a pod on that node, or set ${policy} to Cluster.`
}
