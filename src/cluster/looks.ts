import { requestInfo } from '../api/machinery/request-info'
import type { ApiRequest } from '../client/request'

/**
 * The subresources that connect to a running program. Even a GET on one of them can change state.
 */
const passedOn: ReadonlySet<string> = new Set(['attach', 'exec', 'portforward', 'proxy'])
/**
 * The API groups whose objects, such as SelfSubjectAccessReview, are evaluated but never stored.
 */
const questionGroups: ReadonlySet<string> = new Set([
  'authentication.k8s.io',
  'authorization.k8s.io',
])

/**
 * Whether an API request can't change the cluster: a get, list, watch, dry run or access review.
 */
export function isLook({ method, path, query = {} }: ApiRequest): boolean {
  const { verb, group, subresource } = requestInfo(method, path, query)
  if (verb === 'proxy' || passedOn.has(subresource)) return false
  return method === 'GET' || query.dryRun === 'All' || questionGroups.has(group)
}
