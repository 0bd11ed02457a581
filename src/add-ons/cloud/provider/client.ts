import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import {
  type Operation,
  type Operations,
  type ProviderError,
  type ProviderResult,
  providerName,
  providerPort,
  providerTimeout,
} from './api'

/** A client of the provider's API for simulated processes. Errors are returned, not thrown. */
export class ProviderClient {
  readonly #env: ProcessEnv

  constructor(env: ProcessEnv) {
    this.#env = env
  }

  *call<O extends Operation>(
    operation: O,
    params: Operations[O]['params'],
  ): Task<ProviderResult<Operations[O]['result']>> {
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
