import type { Family } from '../../../api/machinery/address-range'
import type { Micros } from '../../../sim/time'

/** The machine that stands for the provider, and the port of its API. */
export const providerName = 'cloud'
export const providerPort = 443

/** A rented machine, as the API tells of it. */
export interface Instance {
  readonly id: string
  /** Its host name, which its Node has too. */
  readonly name: string
  readonly type: string
  readonly zone: string
  readonly region: string
  /** What its Node is known by. */
  readonly providerId: string
  readonly state: 'pending' | 'running' | 'stopping' | 'stopped'
  readonly ip: string
}

/** Equal instances of which more or fewer can be asked for. */
export interface InstanceGroup {
  readonly name: string
  readonly type: string
  readonly cpu: string
  readonly memory: string
  /** How many pods one of its Nodes takes. */
  readonly pods: number
  readonly min: number
  readonly max: number
  /** As asked for last. */
  readonly size: number
  readonly members: readonly string[]
  /** What each of them costs an hour, in thousandths of a dollar. */
  readonly millsPerHour: number
  /** Those that its Nodes come with, for one that has none yet. */
  readonly labels: { readonly [label: string]: string }
}

export interface BalancerPort {
  readonly protocol: string
  readonly port: number
  /** Where nodes take what comes for it. */
  readonly nodePort: number
}

/** What a balancer is asked to be. */
export interface BalancerWish {
  readonly name: string
  /** `namespace/name`: its tag in the console. */
  readonly service: string
  /** Wanted, if free. */
  readonly ip?: string
  /** It gets an address of each. */
  readonly families: readonly Family[]
  readonly ports: readonly BalancerPort[]
  readonly sourceRanges: readonly string[]
  /** A client always gets the same node. */
  readonly keepsClients: boolean
  /** Servers see the client's own address. */
  readonly keepsSource: boolean
  /** Where a target tells whether it takes traffic. */
  readonly health: { readonly port: number; readonly path: string }
  /** Names of instances. */
  readonly targets: readonly string[]
}

export interface Route {
  readonly cidr: string
  /** The instance behind which these addresses are. */
  readonly target: string
}

interface Addresses {
  readonly ips: readonly string[]
}

/** Instances of a group that was made larger which could not be had, as autoscalers tell of it. */
export interface Unmet {
  readonly count: number
  readonly code: string
  readonly message: string
}

/** What the API can be asked, and what it answers. */
export interface Operations {
  readonly getInstance: { readonly ask: { readonly name: string }; readonly answer: Instance }
  readonly listInstances: { readonly ask: object; readonly answer: readonly Instance[] }
  readonly deleteInstance: { readonly ask: { readonly name: string }; readonly answer: null }
  readonly listGroups: { readonly ask: object; readonly answer: readonly InstanceGroup[] }
  readonly resizeGroup: {
    readonly ask: { readonly name: string; readonly size: number }
    readonly answer: { readonly unmet?: Unmet }
  }
  readonly getBalancer: {
    readonly ask: { readonly name: string }
    readonly answer: Addresses
  }
  /** Makes it, or changes what is different. */
  readonly putBalancer: { readonly ask: BalancerWish; readonly answer: Addresses }
  /** Of a balancer that is there: none is made. */
  readonly setTargets: {
    readonly ask: { readonly name: string; readonly targets: readonly string[] }
    readonly answer: Addresses
  }
  readonly deleteBalancer: { readonly ask: { readonly name: string }; readonly answer: null }
  readonly listRoutes: { readonly ask: object; readonly answer: readonly Route[] }
  readonly putRoute: { readonly ask: Route; readonly answer: null }
  readonly deleteRoute: { readonly ask: { readonly cidr: string }; readonly answer: null }
}

export type Operation = keyof Operations

export interface ProviderRequest<O extends Operation = Operation> {
  readonly operation: O
  readonly ask: Operations[O]['ask']
}

export type FaultCode =
  | 'NotFound'
  | 'LimitExceeded'
  | 'InvalidParameter'
  | 'RequestLimitExceeded'
  | 'InternalError'
  /** Of the client: no answer came. */
  | 'Unreachable'

export interface ProviderFault {
  readonly code: FaultCode
  readonly message: string
  /** Where the provider words it in a way of its own, with its own code. */
  readonly text?: string
}

export type ProviderAnswer<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly fault: ProviderFault }

/** Longer than the longest operation takes. */
export const providerTimeout: Micros = 60_000_000
