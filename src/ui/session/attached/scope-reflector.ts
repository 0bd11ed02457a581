// Reads one kind in one namespace, or in the whole cluster, from a real API server.
import type { ListMeta } from '#engine/api/generated/meta-v1'
import { type KubeObject, keyOf, resourcePath } from '#engine/api/object'
import type { ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { ReflectorTarget } from '../objects/cluster-store'
import { type ListAttempt, reflect, schedule } from '../objects/reflector'
import { isRefusal, POLL_PERIOD_MS, REFUSED_RETRY_MS, RetryPolicy } from './retry-policy'

export interface ScopeOptions extends Omit<ReflectorTarget<KubeObject>, 'onHealth'> {
  readonly transport: Transport
  /** Whether a list of this scope has succeeded before, perhaps before an outage. */
  readonly hasListed: boolean
  /** Called with the last response of each list. */
  onListEnd(end: ApiResponse): void
}

export interface Closable {
  close(): void
}

/** Lists and watches with the retry policy for real clusters. */
export function reflectScope({ hasListed, onListEnd, ...options }: ScopeOptions): Closable {
  const policy = new RetryPolicy(hasListed, 'definition' in options.resource)
  const retryPolicy = (attempt: ListAttempt) => {
    if (attempt.verb === 'list') onListEnd(attempt.end)
    return policy.plan(attempt, Date.now())
  }
  return reflect({ ...options, schedule, retryPolicy })
}

/** Like `reflectScope`, unless the scope has more than `objectsMax` objects. */
export function reflectScopeIfSmall(
  options: ScopeOptions,
  objectsMax: number,
  onTooLarge: () => void,
): Closable {
  const { transport, resource, only } = options
  const path = resourcePath(resource, { namespace: only?.namespace })
  let reflector: Closable | undefined
  let isClosed = false
  void transport.send({ method: 'GET', path, query: { limit: '1' } }).then(({ body }) => {
    if (isClosed) return
    const remaining = (body as { readonly metadata?: ListMeta })?.metadata?.remainingItemCount ?? 0
    if (remaining >= objectsMax) onTooLarge()
    else reflector = reflectScope(options)
  })
  return {
    close() {
      isClosed = true
      reflector?.close()
    },
  }
}

/**
 * Polls one Namespace object. A RoleBinding in a namespace can grant `get` on the Namespace, but not
 * `list` or `watch`.
 */
export function pollNamespace(options: ScopeOptions, name: string): Closable {
  const { transport, resource, sink, onListEnd } = options
  let cancel: (() => void) | undefined
  let isClosed = false
  const poll = async () => {
    const path = resourcePath(resource, { name })
    const response = await transport.send({ method: 'GET', path })
    if (isClosed) return
    const found = response.status === 200 ? [response.body as KubeObject] : []
    const end = response.status === 404 ? { status: 200, body: undefined } : response
    for (const object of found) sink.put(object)
    if (end.status === 200) sink.retain(new Set(found.map(keyOf)))
    cancel = schedule(() => void poll(), isRefusal(end) ? REFUSED_RETRY_MS : POLL_PERIOD_MS)
    onListEnd(end)
  }
  void poll()
  return {
    close() {
      isClosed = true
      cancel?.()
    },
  }
}
