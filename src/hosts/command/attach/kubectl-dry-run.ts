// Previews any kubectl command, including those without `--dry-run`, such as `rollout restart`.
import type { KubeObject } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { AbortSignalLike, Transport } from '#engine/client/transport'
import { statusOf } from '#engine/terminal-tools/kubectl/failure'

/**
 * Wraps a transport so that every write is a server-side dry run, whatever the caller sends.
 * `onWrite` receives each write's result, with the live object that it would change.
 */
export function withForcedDryRun(
  transport: Transport,
  onWrite: ((outcome: ObjectOutcome) => void) | undefined,
): Transport {
  let index = 0
  const send = async (request: ApiRequest, signal?: AbortSignalLike): Promise<ApiResponse> => {
    if (request.method === 'GET') return transport.send(request, signal)
    const path = onWrite && livePathOf(request)
    const live = path ? await transport.send({ method: 'GET', path }, signal) : undefined
    const response = await transport.send(asDryRun(request), signal)
    const before = live?.status === 200 ? { before: live.body as KubeObject } : {}
    onWrite?.({ index: index++, path: request.path, ...before, ...resultOf(request, response) })
    if (response.status !== 429) return response
    // `kubectl drain` retries a 429 until a PodDisruptionBudget allows the eviction, which no dry
    // run brings about.
    return { ...response, status: 409, body: { ...statusOf(429, response.body), code: 409 } }
  }
  return {
    send: send as Transport['send'],
    watch: (request, sink) => transport.watch(request, sink),
    connect: () => {
      throw new Error('a dry run opens no connection')
    },
  }
}

function asDryRun(request: ApiRequest): ApiRequest {
  const query = { ...request.query, dryRun: 'All' }
  if (request.method !== 'DELETE') return { ...request, query }
  // The API server ignores the query of a DELETE that has a body.
  return { ...request, query, body: { ...(request.body as object), dryRun: ['All'] } }
}

const evictionSuffix = /(?<=\/pods\/[^/]+)\/eviction$/

/** The path of the object that a write changes. Undefined if the write creates it. */
function livePathOf({ method, path }: ApiRequest): string | undefined {
  if (method !== 'POST') return path
  return evictionSuffix.test(path) ? path.replace(evictionSuffix, '') : undefined
}

function resultOf(
  { method, path }: ApiRequest,
  { status, body }: ApiResponse,
): Pick<ObjectOutcome, 'operation' | 'after' | 'failure'> {
  if (status < 200 || status >= 300) return { failure: statusOf(status, body) }
  if (method === 'DELETE') return { operation: 'deleted' }
  if (method !== 'POST') return { operation: 'configured', after: body as KubeObject }
  if (evictionSuffix.test(path)) return { operation: 'evicted' }
  return { operation: 'created', after: body as KubeObject }
}
