// Reads the Metrics API for `kubectl top`. Mirrors `getMetricsFromMetricsAPI` and
// `getNodeMetricsFromMetricsAPI` in k8s.io/kubectl.
import { parseFieldSelector, parseLabelSelector } from '../../../../api/machinery/selectors'
import { type KubeObject, type ResourceRef, resourcePath } from '../../../../api/object'
import type { ObjectList } from '../../../../client/api-client'
import { aggregatedErrorMessage } from '../../../../client/result'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { bodyOf, ServerFailure } from '../../failure'

/** The query parameters of a list request. */
export type Selectors = { readonly [name: string]: string }

/** Returns the selectors that are not empty. Throws if one is malformed. */
export function parseSelectors(labelSelector: string, fieldSelector = ''): Selectors {
  for (const parsed of [parseLabelSelector(labelSelector), parseFieldSelector(fieldSelector)]) {
    if (!parsed.ok) throw new CliFailure(parsed.error)
  }
  return { ...(labelSelector && { labelSelector }), ...(fieldSelector && { fieldSelector }) }
}

/**
 * Fetches the metrics of the object that the command names, or else of all that match. Throws if
 * the cluster has no Metrics API, or if its server is unavailable.
 */
export function* fetchMetrics<T extends KubeObject>(
  { client, args: [name] }: Call,
  ref: ResourceRef<T>,
  { namespace, query }: { readonly namespace?: string | undefined; readonly query: Selectors },
): Task<readonly T[]> {
  const resources = yield* client.resources()
  if (!resources.some(({ group }) => group === ref.group)) {
    throw new CliFailure('Metrics API not available')
  }
  const path = resourcePath(ref, { namespace, name })
  const response = yield* client.send<T | ObjectList<T>>({ method: 'GET', path, query })
  if (response.status === 503 && typeof response.body === 'string') {
    const subject = `get ${ref.resource}.${ref.group}${name ? ` ${name}` : ''}`
    const message = aggregatedErrorMessage({ code: 503, message: '' }, subject)
    throw new ServerFailure({ reason: 'ServiceUnavailable', message, code: 503 })
  }
  const body = bodyOf(response)
  return name ? [body as T] : ((body as ObjectList<T>).items ?? [])
}
