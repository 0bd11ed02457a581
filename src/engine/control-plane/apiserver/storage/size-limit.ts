import { unknownErrorStatus } from '../../../api/machinery/status'
import type { RequestTrace } from '../../../api/request-trace'
import type { ApiRequest } from '../../../client/request'
import { type DecideWrite, mapDecision, type WriteDecision } from './object-store'

const smallBodyMax = 65_536
/**
 * etcd's default `--max-request-bytes`. `messageBytesMax` is the etcd client's default limit on a
 * gRPC message.
 */
const requestBytesMax = 1_572_864
const messageBytesMax = 2_097_152

/**
 * Whether a request's object needs a size check: its body is a long string, or was YAML or
 * protobuf. The cluster's own components send only small objects.
 */
export function mayBeLarge({ body, contentType = '' }: ApiRequest): boolean {
  return typeof body === 'string' ? body.length > smallBodyMax : /yaml|protobuf/.test(contentType)
}

/** Wraps `decide` so that an object too large for etcd is rejected with etcd's error message. */
export function withSizeLimit(decide: DecideWrite, trace?: RequestTrace): DecideWrite {
  return (current, companions) =>
    mapDecision(decide(current, companions), (decision) => refuseIfTooLarge(decision, trace))
}

function refuseIfTooLarge(decision: WriteDecision, trace?: RequestTrace): WriteDecision {
  if (decision.type !== 'put') return decision
  const bytes = estimateSize(decision.object)
  if (bytes <= requestBytesMax) return decision
  trace?.enter('etcd')
  const tooLong = `trying to send message larger than max (${bytes} vs. ${messageBytesMax})`
  const message =
    bytes > messageBytesMax
      ? `rpc error: code = ResourceExhausted desc = ${tooLong}`
      : 'etcdserver: request is too large'
  return { type: 'refuse', status: unknownErrorStatus(message) }
}

/**
 * Estimates a value's protobuf size in bytes: the length of its strings, plus two bytes per value.
 */
function estimateSize(value: unknown): number {
  if (typeof value === 'string') return value.length + 2
  if (typeof value !== 'object' || value === null) return 2
  let sum = 2
  for (const part of Object.values(value)) sum += estimateSize(part)
  return sum
}
