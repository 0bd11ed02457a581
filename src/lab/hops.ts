/** One step on the way of a request, where it happened. `fault` says that the way ends there. */
export type Hop =
  | NameHop
  | ServiceHop
  | PolicyHop
  | SourceHop
  | HostPortHop
  | BalancerHop
  | WireHop
  | ServerHop
  | RouteHop
  | RuleHop
  | CertificateHop
  | RelayHop

/**
 * Writes down the way of a request that somebody follows. It travels with the request, as the eyes of
 * the lab: programs hand it on and never read it.
 */
export interface Witness {
  add(hop: Hop): void
  /** For a proxy that sends the request on: each try has a way of its own. */
  next(): Witness
}

interface HopAt {
  /** The machine that did it. */
  readonly machine: string
}

/** A name was looked up. */
export interface NameHop extends HopAt {
  readonly type: 'name'
  readonly name: string
  readonly addresses: readonly string[]
  /**
   * The Ingress or Gateway that wants this host, as `Ingress default/shop`, where no name server knows
   * it: the lab takes its address, as a DNS record would.
   */
  readonly gate?: string
  /** The class of the gate. */
  readonly className?: string
  /**
   * `silent`: no name server answered. The others tell why the gate has no address; `no controller`: none
   * serves its class.
   */
  readonly fault?: 'unknown' | 'silent' | 'no class' | 'unknown class' | 'no controller'
}

/** kube-proxy's rules, or a proxy that asks pods itself, chose an endpoint, or had none. */
export interface ServiceHop extends HopAt {
  readonly type: 'service'
  /** `namespace/name`. */
  readonly service: string
  readonly reach: 'clusterIP' | 'externalIP' | 'balancer' | 'nodePort' | 'proxy'
  /** The proxy's pod, `namespace/name`. */
  readonly by?: string
  /** What was asked: `10.96.0.10:80`; of a proxy the port of the Service: `80`. */
  readonly address: string
  /** Among which it chose: pods by `namespace/name`, others by address. */
  readonly endpoints: readonly string[]
  readonly chosen?: string
  /** `10.244.1.7:8080`. */
  readonly to?: string
  /** The client stays with its endpoint: `sessionAffinity`. */
  readonly isKept?: true
  /**
   * `no endpoints`: no pod is ready, or there is none. `none here`: the traffic policy is `Local`, and
   * the node has none. `not allowed`: `loadBalancerSourceRanges`.
   */
  readonly fault?: 'no endpoints' | 'none here' | 'not allowed'
}

/** Network policies isolate a pod, and let the request pass or not. */
export interface PolicyHop extends HopAt {
  readonly type: 'policy'
  readonly direction: 'ingress' | 'egress'
  /** The isolated pod, `namespace/name`. */
  readonly pod: string
  /** Policies that isolate it, `namespace/name`. */
  readonly policies: readonly string[]
  readonly allowedBy?: string
  /** Who is on the other side: a pod, or an address. */
  readonly peer: string
  readonly port: number
  readonly fault?: 'dropped'
}

/** The sender's address was replaced by the machine's own. */
export interface SourceHop extends HopAt {
  readonly type: 'source'
  readonly from: string
  readonly to: string
}

/** A port of the machine leads to a pod. */
export interface HostPortHop extends HopAt {
  readonly type: 'hostPort'
  readonly port: number
  readonly to: string
}

/** A balancer outside the cluster passed it on. */
export interface BalancerHop extends HopAt {
  readonly type: 'balancer'
  readonly address: string
  readonly to?: string
  readonly fault?: 'refused' | 'dropped'
}

/** From machine to machine. */
export interface WireHop extends HopAt {
  readonly type: 'wire'
  /** A machine, or the address of one that never answered. */
  readonly to: string
  readonly fault?: 'timeout' | 'refused' | 'reset' | 'no route'
}

/** The end: something listens there, or not. */
export interface ServerHop extends HopAt {
  readonly type: 'server'
  /** `namespace/name`; missing: the machine itself. */
  readonly pod?: string
  readonly port: number
  /** Of an answer over HTTP. */
  readonly status?: number
  /**
   * `closed`: connected, but the question was not understood. `silent`: it has the request, and did not
   * answer in time.
   */
  readonly fault?: 'refused' | 'closed' | 'silent'
}

/** Nobody has the address. */
export interface RouteHop extends HopAt {
  readonly type: 'route'
  readonly address: string
  /** `inside only`: addresses of the cluster mean nothing on the internet. */
  readonly fault: 'no route' | 'inside only'
}

/** A proxy, such as an ingress controller, looked for a rule that takes the request. */
export interface RuleHop extends HopAt {
  readonly type: 'rule'
  /** The proxy's pod, `namespace/name`. */
  readonly pod: string
  /** What was asked for. */
  readonly host: string
  readonly path: string
  /** Whose rules it has: `class nginx`, `Gateway default/site`. */
  readonly among: string
  /** Whose rule it is, or would be: `Ingress default/shop`. */
  readonly object?: string
  /** As it is written: `shop.example.com/tea`. Missing: a default backend. */
  readonly rule?: string
  /** Where it leads, `namespace/name`. */
  readonly service?: string
  /** The proxy answered this itself. */
  readonly status?: number
  /** To where it sends the client. */
  readonly location?: string
  /** Why a rule is not served, or leads nowhere. */
  readonly reason?: string
  /**
   * `no host`, `no path`: there is no such rule. `ignored`: the proxy doesn't serve `object`. `no backend`:
   * its Service can't be asked. `refused`: its annotations or filters did not let the request pass.
   */
  readonly fault?: 'no host' | 'no path' | 'ignored' | 'no backend' | 'refused'
}

/** Over TLS, a proxy had no certificate for the host and showed its own. */
export interface CertificateHop extends HopAt {
  readonly type: 'certificate'
  readonly pod: string
  readonly host: string
  /** The Secret that should have it, `namespace/name`; missing: no one names any. */
  readonly secret?: string
  readonly fault: 'missing'
}

/** A proxy reached no endpoint, and answered itself. */
export interface RelayHop extends HopAt {
  readonly type: 'relay'
  readonly pod: string
  readonly tries: number
  readonly status: number
  readonly fault: 'no answer'
}
