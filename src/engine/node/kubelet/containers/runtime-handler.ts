import type { Pod } from '../../../api/generated/core-v1'
import { RUNTIMECLASSES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'

/**
 * Returns the handler of the pod's RuntimeClass: empty for the default runtime, undefined if the
 * class could not be read. The kubelet's `LookupRuntimeHandler`.
 */
export function* lookUpRuntimeHandler(client: ApiClient, { spec }: Pod): Task<string | undefined> {
  const name = spec?.runtimeClassName
  if (name === undefined) return ''
  const found = yield* client.get(RUNTIMECLASSES, { name }, '0')
  return found.ok ? found.value.handler : undefined
}
