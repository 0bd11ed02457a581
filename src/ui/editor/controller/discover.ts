import {
  type Discovery,
  discoveryMediaType,
  type ResourceVersionInfo,
  resourcesOf,
} from '#engine/client/discovery'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { describeApiError, isSuccess } from '../../commands/requests'

interface Sender {
  send(request: ApiRequest): Promise<ApiResponse>
}

/** Returns the API server's resources, or an error message. */
export async function discover(
  transport: Sender,
): Promise<readonly ResourceVersionInfo[] | string> {
  const get = (path: string) => transport.send({ method: 'GET', path, accept: discoveryMediaType })
  const responses = await Promise.all([get('/api'), get('/apis')])
  const failed = responses.find((response) => !isSuccess(response))
  if (failed) return describeApiError(failed)
  return responses.flatMap(({ body }) => resourcesOf(body as Discovery))
}
