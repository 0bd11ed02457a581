import { unknownErrorStatus } from '../../../api/machinery/status'
import type { ApiRequest } from '../../../client/request'
import type { Decide } from './object-store'

const smallBodyMax = 65_536
/** etcd's `--max-request-bytes`, and the most that its client sends. */
const requestBytesMax = 1_572_864
const messageBytesMax = 2_097_152

/** Whether it came from outside with much in it: the cluster's own programs send small objects. */
export function mayBeLarge({ body, contentType = '' }: ApiRequest): boolean {
  return typeof body === 'string' ? body.length > smallBodyMax : /yaml|protobuf/.test(contentType)
}

/** Refuses in etcd's words what it would not take. */
export function withinSizeLimit(decide: Decide): Decide {
  return (current, companions) => {
    const decision = decide(current, companions)
    if (decision.type !== 'put') return decision
    const bytes = bytesOf(decision.object)
    if (bytes <= requestBytesMax) return decision
    const tooLong = `trying to send message larger than max (${bytes} vs. ${messageBytesMax})`
    const message =
      bytes > messageBytesMax
        ? `rpc error: code = ResourceExhausted desc = ${tooLong}`
        : 'etcdserver: request is too large'
    return { type: 'refuse', status: unknownErrorStatus(message) }
  }
}

/** About what a value takes in protobuf: texts, and two bytes around each part. */
function bytesOf(value: unknown): number {
  if (typeof value === 'string') return value.length + 2
  if (typeof value !== 'object' || value === null) return 2
  let sum = 2
  for (const part of Object.values(value)) sum += bytesOf(part)
  return sum
}
