import type { Agent, RequestOptions } from 'node:https'
import { isDeepStrictEqual } from 'node:util'
import { KubeConfig } from '@kubernetes/client-node'
import { readTextFile } from '../text-file'
import type { KubeContext, UserEntry } from './context'
import { type ExecCredentialStatus, pluginOf, runPlugin } from './exec-plugin'
import { proxyOf } from './proxy'
import { secureContextOf } from './tls'

/** The least time between two renewals, so that a refused user's plugin doesn't run in a loop. */
const renewalIntervalMs = 10_000

/** The agent, certificates and headers with which a request authenticates. */
export interface AgentOptions {
  readonly options: RequestOptions
  /** The number of renewals that came before these credentials. */
  readonly generation: number
}

/**
 * Holds a context's credentials through client-node, and renews them from the kubeconfig, so that
 * the user can log in again without a restart.
 */
export class ContextCredentials {
  readonly #reload: () => KubeContext
  readonly #server: string
  #context: KubeContext
  #config: KubeConfig | undefined
  /** What the plugin returned in this generation. Undefined until it has run. */
  #issued: ExecCredentialStatus | undefined
  /** The agent in use, and the settings for which it was made. */
  #pool: { readonly agent: Agent; readonly settings: unknown } | undefined
  #generation = 0
  /** The time of the latest renewal or failed attempt. */
  #renewedMs = Number.NEGATIVE_INFINITY
  /** The running or failed attempt. Concurrent requests share it, so that a plugin runs once. */
  #attempt: Promise<AgentOptions> | undefined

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
  get(): Promise<AgentOptions> {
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
    this.#issued = undefined
    this.#attempt = undefined
    return true
  }

  async #authenticate(): Promise<AgentOptions> {
    const generation = this.#generation
    if (!this.#config && generation > 0) this.#context = this.#reload()
    const { name, cluster, user } = this.#context
    if (cluster.server !== this.#server) {
      throw new Error(`context "${name}" now has the server ${cluster.server}: attach again`)
    }
    this.#config ??= configOf(this.#context)
    const options: RequestOptions = { headers: {} }
    await this.#config.applyToHTTPSOptions(options)
    const { token, clientCertificateData: cert, clientKeyData: key } = await this.#issue()
    if (cert) Object.assign(options, { cert, key })
    const headers = {
      ...options.headers,
      ...(token && { Authorization: `Bearer ${token}` }),
      ...(user['as-uid'] && { 'Impersonate-Uid': user['as-uid'] }),
      ...(user['as-groups'] && { 'Impersonate-Group': [...user['as-groups']] }),
    }
    return { options: { ...options, headers, agent: this.#agentFor(options) }, generation }
  }

  /** Returns the plugin's credentials, and reruns it if they have expired. Empty without a plugin. */
  async #issue(): Promise<ExecCredentialStatus> {
    const plugin = pluginOf(this.#context)
    if (!plugin) return {}
    if (!this.#issued || Date.parse(this.#issued.expirationTimestamp ?? '') <= Date.now()) {
      this.#issued = await runPlugin(plugin, this.#context.cluster)
    }
    return this.#issued
  }

  /** Like client-go, closes all connections when a certificate changes. */
  #agentFor({ ca, cert, key, ...options }: RequestOptions): Agent {
    const { cluster } = this.#context
    const settings = { ca, cert, key, cluster }
    if (this.#pool && isDeepStrictEqual(this.#pool.settings, settings)) return this.#pool.agent
    const secureContext = secureContextOf(settings)
    this.#pool?.agent.destroy()
    // client-node's agent would keep its first certificate, and open a new connection for each request.
    const agent = options.agent as Agent
    Object.assign(agent.options, { ca, cert, key, secureContext })
    // Go verifies an HTTPS proxy with the cluster's settings too.
    const rejectUnauthorized = cluster['insecure-skip-tls-verify'] !== true
    const proxyRequestOptions = { secureContext, rejectUnauthorized }
    Object.assign(agent, { keepAlive: true, proxyRequestOptions })
    this.#pool = { agent, settings }
    return agent
  }
}

export const oidcAdvice = 'run any kubectl command with this context to refresh the oidc id-token'

/**
 * Returns the user for client-node, which must neither run the plugin nor refresh an `oidc` token.
 * An issuer may replace the refresh token, and the one in the kubeconfig would then stop working.
 */
function staticUser({ exec: _, ...user }: UserEntry): UserEntry {
  const token = user.tokenFile ? readTextFile(user.tokenFile).text.trim() : user.token
  const { 'auth-provider': provider, ...others } = user
  if (provider?.name !== 'oidc') return { ...user, token }
  const bearer = token || provider.config?.['id-token']
  if (!bearer) throw new Error(oidcAdvice)
  return { ...others, token: bearer }
}

function configOf({ cluster, user }: KubeContext): KubeConfig {
  // Like kubectl, send no credentials over plain HTTP, as to `kubectl proxy`.
  const isPlain = cluster.server.startsWith('http:')
  const name = 'attached'
  const entry = { ...cluster, 'proxy-url': proxyOf(cluster)?.href }
  const config = new KubeConfig()
  config.loadFromString(
    JSON.stringify({
      clusters: [
        { name, cluster: isPlain ? { ...entry, 'insecure-skip-tls-verify': true } : entry },
      ],
      users: [{ name, user: isPlain ? {} : staticUser(user) }],
      contexts: [{ name, context: { cluster: name, user: name } }],
      'current-context': name,
    }),
  )
  return config
}
