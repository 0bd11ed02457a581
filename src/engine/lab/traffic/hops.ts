/**
 * One step on the path of a traced request. A hop with a `fault` is one at which something went
 * wrong, which usually ends the request.
 */
export type Hop =
  | CallHop
  | NameHop
  | ServiceHop
  | PolicyHop
  | SourceHop
  | HostPortHop
  | BalancerHop
  | LinkHop
  | ServerHop
  | RouteHop
  | KernelHop
  | CloudRouteHop
  | RuleHop
  | CertificateHop
  | RelayHop

/** Whether a hop has a fault after which its sender gets no response. A proxy's faults have one. */
export const isFatal = (hop: Hop): boolean =>
  'fault' in hop && hop.type !== 'rule' && hop.type !== 'certificate' && hop.type !== 'relay'

/** Returns the hops to show as failed: those with a fault, or else the first response with a 5xx. */
export function failedHopsOf(hops: readonly Hop[]): readonly Hop[] {
  const faults = hops.filter((hop) => 'fault' in hop)
  if (faults.some(({ type }) => type !== 'certificate')) return faults
  const error = hops.find((hop) => hop.type === 'server' && (hop.status ?? 0) >= 500)
  return error ? [...faults, error] : faults
}

/** Returns the hop at which a request broke. Visitors accept any certificate. Undefined if none did. */
export const brokenHopOf = (hops: readonly Hop[]): Hop | undefined =>
  failedHopsOf(hops).find(({ type }) => type !== 'certificate')

/** Returns the positions of the `CallHop`s whose calls include the hop at `index`, outermost first. */
export function callsAround(hops: readonly Hop[], index: number): readonly number[] {
  return hops.flatMap((hop, at) =>
    hop.type === 'call' && at < index && at + hop.length >= index ? at : [],
  )
}

export const hasCallChain = (hops: readonly Hop[]): boolean =>
  hops.filter(({ type }) => type === 'call').length > 1

/** Returns the hops that a test lists as steps. Of several calls, those lead to the first failure. */
export function numberedHops(hops: readonly Hop[]): readonly Hop[] {
  if (!hasCallChain(hops)) return hops
  const [failed] = failedHopsOf(hops)
  const path = failed ? callsAround(hops, hops.indexOf(failed)) : []
  return hops.filter((hop, index) => {
    const call = hop.type === 'call' ? index : callsAround(hops, index).at(-1)
    return call === undefined || path.includes(call)
  })
}

/** Returns the hops that precede `index` in the same call, beginning with its `CallHop` if any. */
export function hopsOfCall(hops: readonly Hop[], index: number): readonly Hop[] {
  const start = callsAround(hops, index).at(-1)
  const own = start === undefined ? [] : [hops[start] as Hop]
  for (let at = (start ?? -1) + 1; at < index; at++) {
    const hop = hops[at] as Hop
    if (hop.type === 'call') at += hop.length
    else own.push(hop)
  }
  return own
}

/**
 * Records the hops of a traced request for the lab. It travels with the request; programs pass it
 * on and never read from it.
 */
export interface HopSink {
  add(hop: Hop): void
  /**
   * Returns a new `HopSink` that records the hops of one attempt by a proxy to forward the request.
   */
  next(): HopSink
  /**
   * Returns the sink for a request that a program is about to send: this one if it is unused, or a
   * nested one if the program is serving this request. Undefined if it has already responded.
   * A sink keeps the first `host` that it is opened with.
   */
  open(host: string, purpose: 'forward' | 'dependency' | 'optional'): HopSink | undefined
  /** Returns the sink for the request's DNS queries, of which only a policy's drop is recorded. */
  openLookup(): HopSink
  recordLookupFailure(fault: 'unknown' | 'silent'): void
  /** Records that the server's error is due to a call, which it may have sent for another leg. */
  recordFailedCall(): void
  recordReceived(server: ServerHop): void
  recordResponse(status: number | undefined): void
  /** Records that the sender has stopped waiting. */
  recordTimeout(): void
  /** Removes a connection attempt that has just succeeded from the counts. */
  discard(): void
}

interface HopBase {
  /** The machine on which the hop happened. */
  readonly machine: string
}

/** A pod received the request, and sent one of its own in order to respond. */
export interface CallHop extends HopBase {
  readonly type: 'call'
  /** The calling pod, as `namespace/name`. */
  readonly pod: string
  readonly host: string
  /** Undefined if the host wasn't resolved. */
  readonly port?: number
  /** The number of hops after this one that belong to the call. */
  readonly length: number
  /** Set if the pod didn't wait for the call, whose hops are then left out. */
  readonly isOptional?: true
}

/** A DNS lookup of the request's host name. */
export interface NameHop extends HopBase {
  readonly type: 'name'
  readonly name: string
  readonly addresses: readonly string[]
  /**
   * The Ingress or Gateway that declares this host, such as `Ingress default/shop`, if no name
   * server knows the host. The lab then uses that object's address in place of a DNS record.
   */
  readonly gate?: string
  /** The Service of the name server that responded, as `namespace/name`. Undefined if none did. */
  readonly dns?: string
  /** Set if a node asked for a name that only the cluster's DNS has. The lab then provides the address. */
  readonly isForPods?: true
  /** The Service of an unknown name: the client is outside, or it is headless and has no pods. */
  readonly service?: string
  /** The class of the Ingress or Gateway that declares the host. */
  readonly className?: string
  /**
   * Why the DNS lookup failed. `unknown`: the name doesn't exist. `silent`: no name server
   * responded. The other values explain why the Ingress or Gateway that declares the host has no
   * address; `no controller` means that no controller serves its class.
   */
  readonly fault?: 'unknown' | 'silent' | 'no class' | 'unknown class' | 'no controller'
}

/**
 * The choice of a Service's endpoint, made by kube-proxy's rules or by a proxy that connects to
 * pods directly.
 */
export interface ServiceHop extends HopBase {
  readonly type: 'service'
  /** The Service, as `namespace/name`. */
  readonly service: string
  readonly reach: 'clusterIP' | 'externalIP' | 'balancer' | 'nodePort' | 'proxy'
  /**
   * The pod of the proxy that chose the endpoint, as `namespace/name`. Undefined if kube-proxy's
   * rules chose it.
   */
  readonly by?: string
  /**
   * The requested address, such as `10.96.0.10:80`. For a proxy, only the Service's port, such as
   * `80`.
   */
  readonly address: string
  /** The candidate endpoints: pods as `namespace/name`, and other endpoints as addresses. */
  readonly endpoints: readonly string[]
  readonly chosen?: string
  /** The address of the chosen endpoint, such as `10.244.1.7:8080`. */
  readonly to?: string
  /** Set if `sessionAffinity` sent the client to the same endpoint as before. */
  readonly isKept?: true
  /** Set if a `Local` traffic policy left only this node's endpoints in `endpoints`. */
  readonly isLocal?: true
  /**
   * Why no endpoint was chosen. `no endpoints`: the Service has no ready pod. `none here`: the
   * traffic policy is `Local` and this node has no endpoint. `not allowed`:
   * `loadBalancerSourceRanges` excludes the client. `no port`: the Service lacks the requested
   * TCP port. `no rule`: it has the port, but kube-proxy hasn't written a rule on this node.
   */
  readonly fault?: 'no endpoints' | 'none here' | 'not allowed' | 'no port' | 'no rule'
  /** The ports that the Service has, such as `80` and `53/UDP`. Set for `no port`. */
  readonly ports?: readonly string[]
}

/** Formats a Service's port for a hop's `ports`. */
export const portLabel = ({ port, protocol = 'TCP' }: { port: number; protocol?: string }) =>
  protocol === 'TCP' ? `${port}` : `${port}/${protocol}`

/** The decision of the NetworkPolicies that isolate a pod to allow or drop the request. */
export interface PolicyHop extends HopBase {
  readonly type: 'policy'
  readonly direction: 'ingress' | 'egress'
  /** The isolated pod, as `namespace/name`. */
  readonly pod: string
  /** The NetworkPolicies that isolate the pod, each as `namespace/name`. */
  readonly policies: readonly string[]
  readonly allowedBy?: string
  /** The other end of the connection: a pod or an address. */
  readonly peer: string
  readonly port: number
  readonly fault?: 'dropped'
}

/** Source NAT: the machine replaced the sender's address with its own. */
export interface SourceHop extends HopBase {
  readonly type: 'source'
  readonly from: string
  readonly to: string
}

/** A host port of the machine forwarded the request to a pod. */
export interface HostPortHop extends HopBase {
  readonly type: 'hostPort'
  readonly port: number
  readonly to: string
}

/** A load balancer outside the cluster forwarded the request, or failed to. */
export interface BalancerHop extends HopBase {
  readonly type: 'balancer'
  readonly address: string
  readonly to?: string
  readonly fault?: 'refused' | 'dropped'
}

/** The request crossed the link from one machine to another. */
export interface LinkHop extends HopBase {
  readonly type: 'wire'
  /** The destination machine's name, or its address if it never responded. */
  readonly to: string
  readonly fault?: 'timeout' | 'refused' | 'reset' | 'no route'
  /** The machine whose slow or lossy network explains the timeout. Undefined if none does. */
  readonly slowMachine?: string
}

/** The request reached its destination port, where a program may or may not be listening. */
export interface ServerHop extends HopBase {
  readonly type: 'server'
  /**
   * The destination pod, as `namespace/name`. Undefined if the destination is the machine itself.
   */
  readonly pod?: string
  readonly port: number
  /** The Service whose `targetPort` led here, if the pod declares only other ports. */
  readonly service?: string
  /** The status code, if the server sent an HTTP response. */
  readonly status?: number
  /** Set if the server received another server's own call, and not the client's request. */
  readonly isDependency?: true
  /**
   * Why there was no response. `refused`: nothing listens on the port. `closed`: the server closed
   * the connection. `silent`: the server received the request but didn't respond in time.
   */
  readonly fault?: 'refused' | 'closed' | 'silent'
  /**
   * With `closed`, the server's message at its limit on connections, or empty if its process ended.
   * Undefined if it didn't understand the request.
   */
  readonly reason?: string
}

/** The request's destination address could not be routed. */
export interface RouteHop extends HopBase {
  readonly type: 'route'
  readonly address: string
  /** The Service whose cluster IP this is, if the client is outside the cluster. */
  readonly service?: string
  /**
   * Why the address could not be routed. `no route`: no machine or pod has it. `inside only`: it is
   * internal to the cluster and can't be reached from the internet.
   */
  readonly fault: 'no route' | 'inside only'
}

/** A setting of a node's kernel made it lose the request or its reply. */
export interface KernelHop extends HopBase {
  readonly type: 'kernel'
  /** The path of the sysctl that is off, below `/proc/sys`. With `no module`, it is missing. */
  readonly sysctl: string
  readonly fault: 'not forwarded' | 'not translated' | 'no module'
}

/** The cloud's network has no route to a node's pods, so it lost the request or its reply. */
export interface CloudRouteHop extends HopBase {
  readonly type: 'cloudRoute'
  /** The node without a route. */
  readonly node: string
  readonly fault: 'request lost' | 'reply lost'
}

/** A proxy, such as an ingress controller, matched the request against its routing rules. */
export interface RuleHop extends HopBase {
  readonly type: 'rule'
  /** The proxy's pod, as `namespace/name`. */
  readonly pod: string
  /** The host that the client requested. */
  readonly host: string
  readonly path: string
  /** The set of rules that the proxy serves, such as `class nginx` or `Gateway default/site`. */
  readonly among: string
  /**
   * The object whose rule matched, or would match if it were served, such as `Ingress
   * default/shop`.
   */
  readonly object?: string
  /**
   * The matching rule as written, such as `shop.example.com/tea`. Undefined for a default backend.
   */
  readonly rule?: string
  /** The rule's backend Service, as `namespace/name`. */
  readonly service?: string
  /** The status code, if the proxy responded itself instead of forwarding the request. */
  readonly status?: number
  /** The URL that the proxy redirected the client to. */
  readonly location?: string
  /**
   * Why the proxy doesn't serve the Ingress or route rule, or why the rule has no usable backend.
   */
  readonly reason?: string
  /**
   * Why the request was not forwarded. `no host`, `no path`: no rule matches. `ignored`: the proxy
   * doesn't serve `object`. `no backend`: the rule's Service is unusable. `refused`: the rule's
   * annotations or filters rejected the request.
   */
  readonly fault?: 'no host' | 'no path' | 'ignored' | 'no backend' | 'refused'
}

/** A proxy had no TLS certificate for the host, and presented its default certificate instead. */
export interface CertificateHop extends HopBase {
  readonly type: 'certificate'
  readonly pod: string
  readonly host: string
  /**
   * The Secret that should hold the certificate, as `namespace/name`. Undefined if no Secret is
   * configured for the host.
   */
  readonly secret?: string
  readonly fault: 'missing'
}

/** A proxy failed to reach any endpoint, and sent an error response itself. */
export interface RelayHop extends HopBase {
  readonly type: 'relay'
  readonly pod: string
  readonly tries: number
  readonly status: number
  /** Why the proxy's TLS handshake with the endpoint failed, if it did. */
  readonly tlsError?: string | undefined
  readonly fault: 'no answer'
}

/** A simulated host outside the cluster that accepts connections on every port. */
export const standInHost = 'stand-in.kubarium.example'
