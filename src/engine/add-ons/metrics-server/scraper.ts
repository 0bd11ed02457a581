// Fetches /metrics/resource from every kubelet: metrics-server's `scraper` and `kubeletClient`.
import type { Node } from '../../api/generated/core-v1'
import type { NodeStats } from '../../api/kubelet-stats'
import { isReady } from '../../api/machinery/conditions'
import { parseAddress, withPort } from '../../api/networking/address-range'
import { loadCertificates } from '../../api/pki/files'
import { verifyCertificate } from '../../api/pki/verify'
import {
  handshakeFailure,
  type KubeletRequest,
  type KubeletResponse,
  kubeletPort,
} from '../../client/kubelet-api'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { CallFailure } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { formatGoDuration } from '../../std/go-duration'
import { goQuote } from '../../std/go-text'
import { lazyReader } from '../../userland/files/lazy-file'
import type { NetworkError } from '../../userland/net/network'
import { reasonPhrases } from '../../userland/net/statuses'
import { serviceAccountToken } from '../in-cluster/client'
import { Logger } from '../in-cluster/logger'
import type { MetricsOptions } from './options'
import type { Batch } from './storage'

const deadlineExceeded = 'context deadline exceeded'

/** Returns Go's error text for a connection that failed. */
function describeFailure(failure: CallFailure | NetworkError, address: string): string {
  if (failure === 'timeout' || failure === 'dropped') return deadlineExceeded
  if (failure === 'reset') return `read tcp ${address}: read: connection reset by peer`
  const reason = failure === 'refused' ? 'connection refused' : 'no route to host'
  return `dial tcp ${address}: connect: ${reason}`
}

export class Scraper {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #options: MetricsOptions
  readonly #log: Logger
  readonly #path: string

  constructor(env: ProcessEnv, context: PodProgramContext, options: MetricsOptions) {
    this.#env = env
    this.#context = context
    this.#options = options
    // The manifests before v0.6 allow only `nodes/stats`.
    const usesSummary = /:v?0\.[0-5]\./.test(context.container.image)
    this.#path = usesSummary ? '/stats/summary' : '/metrics/resource'
    this.#log = new Logger(env, context, 'scraper.go')
  }

  /** Scrapes all nodes in parallel, and returns when the last has responded or timed out. */
  *scrape(nodes: readonly Node[]): Task<Batch> {
    const token = serviceAccountToken(this.#context)
    const path = this.#path
    const request: KubeletRequest = { method: 'GET', path, query: {}, token, acceptsStats: true }
    const pending = nodes.map((node) => this.#env.spawn(this.#fetch(node, request)))
    const batch = new Map<string, NodeStats>()
    for (const [index, future] of pending.entries()) {
      const node = nodes[index] as Node
      const result = yield* wait(future)
      if (typeof result !== 'string') batch.set(node.metadata.name, result)
      else if (isReady(node)) this.#logFailure(node, result)
    }
    return batch
  }

  #logFailure({ metadata }: Node, err: string): void {
    const fields = { err, node: metadata.name }
    if (err.endsWith(deadlineExceeded)) {
      const timeout = formatGoDuration(this.#options.kubeletTimeout * 1000)
      this.#log.error('Failed to scrape node, timeout to access kubelet', { ...fields, timeout })
    } else this.#log.error('Failed to scrape node', fields)
  }

  /** Returns a node's stats, or the error message. */
  *#fetch({ status }: Node, request: KubeletRequest): Task<NodeStats | string> {
    const { addressTypes, usesNodeStatusPort } = this.#options
    const host = addressTypes
      .map((wanted) => status?.addresses?.find(({ type }) => type === wanted)?.address)
      .find((address) => address !== undefined)
    if (host === undefined) return `no address matched types [${addressTypes.join(' ')}]`
    const statusPort = usesNodeStatusPort ? status?.daemonEndpoints?.kubeletEndpoint?.Port : 0
    const port = statusPort || this.#options.kubeletPort
    const response = yield* this.#send(host, port, request)
    if (typeof response === 'string') {
      return `Get ${goQuote(`https://${withPort(host, port)}${this.#path}`)}: ${response}`
    }
    const statusLine = `${response.status} ${reasonPhrases[response.status]}`
    return response.stats ?? `request failed, status: ${goQuote(statusLine)}`
  }

  *#send(host: string, port: number, request: KubeletRequest): Task<KubeletResponse | string> {
    const { kubeletTimeout, skipsKubeletVerification } = this.#options
    let ip = host
    if (parseAddress(host) === undefined) {
      const resolved = yield* wait(
        this.#context.network.resolve(host, kubeletTimeout, { isCheck: true }),
      )
      if (!resolved.ok) {
        return `dial tcp: lookup ${host}: ${resolved.fault === 'name' ? 'no such host' : 'i/o timeout'}`
      }
      ip = resolved.value[0] as string
    }
    const address = withPort(ip, port)
    // Any other port belongs to a program that is no kubelet, and can't receive its messages.
    if (port !== kubeletPort) return describeFailure('refused', address)
    const refusal = skipsKubeletVerification ? undefined : yield* this.#verifyKubelet(host, ip)
    if (refusal) return refusal
    const result = yield* wait(
      this.#env.network.call(address, request, kubeletTimeout, 'kubelet.metrics'),
    )
    if (!result.ok) return describeFailure(result.error, address)
    const response = result.value as KubeletResponse
    return response.status === handshakeFailure.status ? response.body : response
  }

  /**
   * Performs the TLS handshake. Returns Go's error text, or undefined if the kubelet is trusted.
   */
  *#verifyKubelet(host: string, ip: string): Task<string | undefined> {
    const { network, files } = this.#context
    const { kubeletCaFile, kubeletTimeout } = this.#options
    const hello = { method: 'HEAD', path: this.#path, headers: {}, body: '', tls: host }
    const result = yield* wait(network.http(ip, kubeletPort, hello, kubeletTimeout))
    if (!result.ok) return describeFailure(result.fault, withPort(ip, kubeletPort))
    const { certificate, tlsAlert } = result.value
    if (tlsAlert) return `remote error: tls: ${tlsAlert}`
    if (!certificate) return 'http: server gave HTTP response to HTTPS client'
    const roots = loadCertificates(lazyReader(files)(kubeletCaFile))
    const now = this.#env.clock.wall()
    const error = verifyCertificate(certificate, { roots, now, usage: 'server auth', host })
    return error && `tls: failed to verify certificate: ${error.message}`
  }
}
