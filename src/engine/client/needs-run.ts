import type { Status } from '../api/generated/meta-v1'
import { failure } from '../api/machinery/status'
import type { ApiResponse } from './request'

/**
 * The read-only loop's response to a read-only request that has to call a webhook. The host doesn't pass it
 * on, but sends the request again with `isInput`.
 */
export const needsRunStatus: Status = failure(
  503,
  'ServiceUnavailable',
  'the request has to call a webhook, which a read-only request cannot do',
)

export const needsRun = ({ body }: ApiResponse): boolean => body === needsRunStatus
