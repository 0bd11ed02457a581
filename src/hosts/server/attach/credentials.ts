import type { RequestOptions } from 'node:https'
import { KubeConfig } from '@kubernetes/client-node'
import { readTextFile } from '../text-file'
import type { KubeContext } from './context'
import { describePluginFailure, pluginSpawner, type SpawnPlugin } from './exec-plugin'
import { proxyOf } from './proxy'

/** The least time between two renewals, so that a refused user's plugin doesn't run in a loop. */
const renewalIntervalMs = 10_000

/** The agent, certificates and headers with which a request authenticates. */
export interface Authentication {
  readonly options: RequestOptions
  /** The number of renewals that came before these credentials. */
  readonly generation: number
}

/**
 * Holds a context's credentials through client-node, and renews them from the kubeconfig, so that
 * the user can log in again without a restart.
 */
export class Credentials {
  readonly #reload: () => KubeContext
  readonly #server: string
  #context: KubeContext
  #config: KubeConfig | undefined
  #generation = 0
  /** The time of the latest renewal or failed attempt. */
  #renewedMs = Number.NEGATIVE_INFINITY
  /** The running or failed attempt. Concurrent requests share it, so that a plugin runs once. */
  #attempt: Promise<Authentication> | undefined

  constructor(context: KubeContext, reload: () => KubeContext) {
    this.#context = context
    this.#server = context.cluster.server
    this.#reload = reload
  }

  /** The API server's URL. It never changes, because the page names it. */
  get server(): string {
    return this.#server
  }

  /** Rejects if there are no credentials. The error's message is for the terminal, not the page. */
  get(): Promise<Authentication> {
    this.#attempt ??= this.#authenticate().then(
      (authentication) => {
        if (authentication.generation === this.#generation) this.#attempt = undefined
        return authentication
      },
      (error) => {
        this.#renewedMs = performance.now()
        throw error
      },
    )
    return this.#attempt
  }

  get generation(): number {
    return this.#generation
  }

  /** Discards the credentials of a generation that failed. Returns whether newer ones can be tried. */
  renew(failedGeneration: number): boolean {
    if (failedGeneration < this.#generation) return true
    if (performance.now() - this.#renewedMs < renewalIntervalMs) return false
    this.#renewedMs = performance.now()
    this.#generation += 1
    this.#config = undefined
    this.#attempt = undefined
    return true
  }

  async #authenticate(): Promise<Authentication> {
    const generation = this.#generation
    if (!this.#config && generation > 0) this.#context = this.#reload()
    const { name, cluster, user } = this.#context
    if (cluster.server !== this.#server) {
      throw new Error(`context "${name}" now has the server ${cluster.server}: attach again`)
    }
    this.#config ??= configOf(this.#context)
    const options: RequestOptions = { headers: {} }
    await this.#config.applyToHTTPSOptions(options).catch((error: Error) => {
      const isFileError = (error as NodeJS.ErrnoException).syscall === 'open'
      throw user.exec && !isFileError ? new Error(describePluginFailure(user.exec, error)) : error
    })
    // client-node's agent would open a TLS connection for each request.
    Object.assign(options.agent ?? {}, { keepAlive: true })
    const headers = {
      ...options.headers,
      ...(user['as-uid'] && { 'Impersonate-Uid': user['as-uid'] }),
      ...(user['as-groups'] && { 'Impersonate-Group': [...user['as-groups']] }),
    }
    return { options: { ...options, headers }, generation }
  }
}

function configOf({ cluster, user }: KubeContext): KubeConfig {
  // Like kubectl, send no credentials over plain HTTP, as to `kubectl proxy`.
  const isPlain = cluster.server.startsWith('http:')
  const token = user.tokenFile ? readTextFile(user.tokenFile).text.trim() : user.token
  const name = 'attached'
  const entry = { ...cluster, 'proxy-url': proxyOf(cluster)?.href }
  const config = new KubeConfig()
  config.loadFromString(
    JSON.stringify({
      clusters: [
        { name, cluster: isPlain ? { ...entry, 'insecure-skip-tls-verify': true } : entry },
      ],
      users: [{ name, user: isPlain ? {} : { ...user, token } }],
      contexts: [{ name, context: { cluster: name, user: name } }],
      'current-context': name,
    }),
  )
  if (user.exec) {
    config.loadExecCredentialPluginPolicyFromKuberc()
    // client-node has no public way to choose how a plugin starts. A test covers this field.
    const { execAuth } = config as unknown as { execAuth: { execFn: SpawnPlugin } }
    execAuth.execFn = pluginSpawner(user.exec, cluster)
  }
  return config
}
