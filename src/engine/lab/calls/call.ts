// The calls of a stand-in: the requests that a container with an unknown program makes to the
// Services that its configuration names.

import type { ConfigMap, Container, PodSpec, Secret, Service } from '../../api/generated/core-v1'
import type { ObjectMeta } from '../../api/generated/meta-v1'
import type { Behavior } from './behavior'

/** A container, with the pod or the pod template that has it. */
export interface Caller {
  readonly namespace: string
  readonly metadata: Partial<Pick<ObjectMeta, 'name' | 'labels' | 'annotations'>>
  readonly spec: PodSpec
  readonly container: Container
  /** Returns a ConfigMap of the caller's namespace. Undefined if it is missing or not loaded. */
  configMap(name: string): ConfigMap | undefined
  secret(name: string): Secret | undefined
}

/** The Services of all namespaces. The finder caches its index by the array's identity. */
export type Services = readonly Service[]

/** What a running container finds its calls with: its configuration at its start, and today's Services. */
export interface CallScope {
  readonly caller: Caller
  /** Returns the same array until a Service changes. */
  services(): Services
  /** Undefined unless the pod states one for this container. */
  readonly behavior?: Behavior | undefined
}

/** A key of a ConfigMap or a Secret. */
export interface ConfigKey {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly name: string
  readonly key: string
}

/** Where a call was found. Every source but the annotation is a guess. */
export type CallSource =
  | { readonly type: 'annotation' }
  /** A row of the table of demos. `url` is the address of the source code that has the host. */
  | { readonly type: 'demo'; readonly url: string }
  | {
      readonly type: 'variable' | 'argument' | 'file'
      /** The variable's name, the flag, or the key in the file. May be empty. */
      readonly name: string
      /** The line that names the host, with passwords masked. Undefined if a Secret has it. */
      readonly line: string | undefined
      /** The field of the container that leads to the value, such as `['env', 2]`. */
      readonly path: readonly (string | number)[]
      /** Undefined if the value is in the container's own spec. */
      readonly from?: ConfigKey | undefined
    }

export type CallTarget =
  /** The Service exists and has the port. */
  | { readonly type: 'service'; readonly namespace: string; readonly name: string }
  /** The Service exists, but lacks the port. The call fails. */
  | { readonly type: 'wrong port'; readonly namespace: string; readonly name: string }
  /** The Service must exist, but doesn't. The call fails. */
  | {
      readonly type: 'missing'
      readonly namespace: string
      readonly name: string
      /** A host that would work, such as `postgres` or `db.storage`. Undefined if there is none. */
      readonly nearMatch?: string | undefined
    }
  /** Another unknown host, or one outside the cluster. The call isn't made, and fails nothing. */
  | { readonly type: 'not simulated' }

export interface ServiceCall {
  /**
   * The host as the configuration has it, in lower case: `db`, `queue-0.queue.billing`. For a Secret's
   * host that isn't simulated, it is the Secret's key instead.
   */
  readonly host: string
  /** Undefined if neither the configuration nor a Service gives one. */
  readonly port: number | undefined
  /** Whether the caller's own response succeeds although this call fails. */
  readonly isOptional: boolean
  readonly target: CallTarget
  readonly source: CallSource
}

/** A call that a container's program really made, and that has failed or is under way. */
export interface FailedCall {
  /** The name that the program began with, or else an address. */
  readonly host: string
  /** Undefined for a lookup. */
  readonly port: number | undefined
  /** When it was sent, in virtual microseconds. */
  readonly at: number
  /** Undefined while the call is under way. */
  readonly endedAt?: number
  /** Whether a server made it for a request or a probe. Otherwise a script or a client did. */
  readonly isForRequest: boolean
  readonly isDatabase?: boolean
  /** Whether the client tried a Unix socket, for which `host` is `localhost`. */
  readonly isSocket?: boolean
  /** The network's error, such as `name` or `refused`. Undefined if it had none. */
  readonly error?: string
  /** Undefined unless an HTTP server responded with an error. */
  readonly status?: number
  /** The path that got `status`. Undefined for kubectl. */
  readonly path?: string | undefined
  /** The message with which a database refused the login, or the API server the request. */
  readonly refusal?: string | undefined
}
