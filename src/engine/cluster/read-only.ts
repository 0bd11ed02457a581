import { requestInfo } from '../api/machinery/request-info'
import type { ApiRequest } from '../client/request'

/**
 * The subresources that connect to a running program. Even a GET on one of them can change state.
 */
const connectSubresources: ReadonlySet<string> = new Set(['attach', 'exec', 'portforward', 'proxy'])
/**
 * The API groups whose objects, such as SelfSubjectAccessReview, are evaluated but never stored.
 */
const reviewGroups: ReadonlySet<string> = new Set(['authentication.k8s.io', 'authorization.k8s.io'])

/**
 * Whether an API request can't change the cluster: a get, list, watch, dry run or access review.
 */
export function isReadOnly({ method, path, query = {}, isInput }: ApiRequest): boolean {
  if (isInput) return false
  const { verb, group, subresource } = requestInfo(method, path, query)
  if (verb === 'proxy' || connectSubresources.has(subresource)) return false
  return method === 'GET' || query.dryRun === 'All' || reviewGroups.has(group)
}
