import { requestInfo } from '../api/machinery/request-info'
import type { ApiRequest } from '../client/request'

/** What goes through to a program may change it. */
const passedOn: ReadonlySet<string> = new Set(['attach', 'exec', 'portforward', 'proxy'])
/** Their objects are questions: answered, never stored. */
const questionGroups: ReadonlySet<string> = new Set([
  'authentication.k8s.io',
  'authorization.k8s.io',
])

/** Whether a request from outside changes nothing: reads, watches, questions and dry runs. */
export function isLook({ method, path, query = {} }: ApiRequest): boolean {
  const { verb, group, subresource } = requestInfo(method, path, query)
  if (verb === 'proxy' || passedOn.has(subresource)) return false
  return method === 'GET' || query.dryRun === 'All' || questionGroups.has(group)
}
