// The counts of the requests that the cluster's network carried. A *leg* is one request from a
// client to a server, so a request through a proxy has two legs.

/** The caller of the entries that combine many pods, because the table of counts is full. */
export const otherCallers = 'others'

/** The path of a leg. A field is undefined if the leg didn't pass or reach such a thing. */
export interface RequestRoute {
  /** `internet`, a stream's `outside`, a machine's name, `pod/namespace/name`, or `otherCallers`. */
  readonly caller: string
  /** The name of the traffic stream, on its first leg. */
  readonly stream?: string
  /** The IP address of the cloud or MetalLB load balancer. */
  readonly balancer?: string
  /** The machine at whose node port, host port or external address the leg entered. */
  readonly entry?: string
  /**
   * The object whose rule matched, such as `Ingress default/shop` or `HTTPRoute default/shop`. It
   * is set on the leg into the proxy and on the leg out of it.
   */
  readonly gate?: string
  /** The Service as `namespace/name`, also if the caller resolved a headless Service's name. */
  readonly service?: string
  /** The name by which a pod called the Service of another namespace, such as `db.prod`. */
  readonly host?: string
  /** The destination pod as `namespace/name`, also if that pod is dead. */
  readonly pod?: string
}

export type RequestOutcome =
  /** A response with a status below 500, or any reply in another protocol. */
  | 'ok'
  /** The server's own 5xx. */
  | 'error'
  /** A 5xx or a timeout because a later leg failed. */
  | 'upstream error'
  | 'timeout'
  /** The connection was refused, reset or closed without a response. */
  | 'refused'
  /** A NetworkPolicy or `loadBalancerSourceRanges` dropped the packet. */
  | 'denied'
  | 'no endpoints'
  /** A Service has the address, but not the port. */
  | 'no port'
  | 'no route'
  | 'no name'
  /** A setting of a node's kernel made the leg time out. */
  | 'no forwarding'
  | 'no bridge netfilter'
  /** The leg timed out, because the cloud has no route to the pods of one of its two nodes. */
  | 'no cloud route'

export interface RequestResult {
  readonly route: RequestRoute
  readonly outcome: RequestOutcome
  /** The NetworkPolicies that denied the leg, as `namespace/name`. Undefined if none did. */
  readonly policies?: readonly string[]
  /** Whether `policies` isolate the destination (`ingress`) or the caller (`egress`). */
  readonly direction?: 'ingress' | 'egress'
  /** The machine whose slow or lossy network made the leg time out. Undefined if none did. */
  readonly slowMachine?: string
}

/** A request from outside to an address of the pods' or the Services' network, which no router passes on. */
export interface EdgeStop {
  readonly address: string
  readonly network: 'pods' | 'services'
  readonly at: number
}

/** The legs that had the same route and outcome. An entry is kept for a minute after `lastAt`. */
export interface RequestCount extends RequestResult {
  /** The number of legs in the last `recentSeconds` seconds. */
  readonly recent: number
  /** The present rate. It isn't rounded, so that the rates of several entries can be added. */
  readonly perSecond: number
  /** The number of legs since the entry was created. */
  readonly total: number
  readonly lastAt: number
}
