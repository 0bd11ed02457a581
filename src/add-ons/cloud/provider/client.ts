import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import {
  type Operation,
  type Operations,
  type ProviderAnswer,
  type ProviderFault,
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

  *ask<O extends Operation>(
    operation: O,
    ask: Operations[O]['ask'],
  ): Task<ProviderAnswer<Operations[O]['answer']>> {
    const to = `${providerName}:${providerPort}`
    const request = { operation, ask }
    const called = this.#env.network.call(to, request, providerTimeout, 'cloud.request')
    const result = yield* wait(called)
    if (result.ok) return result.value as ProviderAnswer<Operations[O]['answer']>
    const message = `Post "https://${providerName}/${operation}": ${result.error}`
    return { ok: false, fault: { code: 'Unreachable', message } }
  }
}

export const isMissing = ({ code }: ProviderFault): boolean => code === 'NotFound'

/** Formats a provider error for events and logs. */
export const faultText = ({ code, message, text }: ProviderFault): string =>
  text ?? (code === 'Unreachable' ? message : `${code}: ${message}`)
