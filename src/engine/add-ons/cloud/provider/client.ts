import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import {
  type CloudOperation,
  type Operations,
  type ProviderError,
  type ProviderResult,
  providerName,
  providerPort,
  providerTimeout,
} from './api'

type Description<O extends CloudOperation> = (params: Operations[O]['params']) => string

/** Describes each operation that changes something at the provider. */
const changes: { readonly [O in CloudOperation]?: Description<O> } = {
  deleteInstance: ({ name }) => `delete the instance ${name}`,
  resizeGroup: ({ name, size }) => `resize the node group ${name} to ${size}`,
  putBalancer: ({ service }) => `set up the load balancer for ${service}`,
  setTargets: () => "change a load balancer's targets",
  deleteBalancer: () => 'delete the load balancer',
  putRoute: ({ cidr, target }) => `route ${cidr} to ${target}`,
  deleteRoute: ({ cidr }) => `delete the route to ${cidr}`,
}

/** A client of the provider's API for simulated processes. Errors are returned, not thrown. */
export class ProviderClient {
  readonly #env: ProcessEnv
  readonly #actor: string

  /** `actor` is the caller's name in the cause record. */
  constructor(env: ProcessEnv, actor: string) {
    this.#env = env
    this.#actor = actor
  }

  /** Calls the provider. A request for a change is recorded, and becomes the task's cause. */
  *call<O extends CloudOperation>(
    operation: O,
    params: Operations[O]['params'],
  ): Task<ProviderResult<Operations[O]['result']>> {
    const text = (changes[operation] as Description<O> | undefined)?.(params)
    if (text !== undefined) {
      const { causes, self } = this.#env
      const action = { actor: this.#actor, verb: 'callProvider', machine: self.machine }
      causes.enter({
        ...action,
        text: `asked the cloud provider to ${text}`,
        detail: { operation },
      })
    }
    const to = `${providerName}:${providerPort}`
    const request = { operation, params }
    const called = this.#env.network.call(to, request, providerTimeout, 'cloud.request')
    const result = yield* wait(called)
    if (result.ok) return result.value as ProviderResult<Operations[O]['result']>
    const message = `Post "https://${providerName}/${operation}": ${result.error}`
    return { ok: false, error: { code: 'Unreachable', message } }
  }
}

export const isProviderNotFound = ({ code }: ProviderError): boolean => code === 'NotFound'

/** Formats a provider error for events and logs. */
export const formatProviderError = ({ code, message, text }: ProviderError): string =>
  text ?? (code === 'Unreachable' ? message : `${code}: ${message}`)
