import type { Status } from '../../../api/generated/meta-v1'
import { endpointKindOf } from '../../../api/machinery/discovery'
import {
  bodyFormat,
  notAcceptableStatus,
  protobufNotAcceptableStatus,
  unsupportedBodyStatus,
  withoutPlainProtobuf,
} from '../../../api/machinery/negotiation'
import { badRequestStatus } from '../../../api/machinery/status'
import type { ResourceRequest } from './backend'

/**
 * Checks content negotiation before a request is handled. Fails if no accepted media type is served
 * (406), the body's media type is unsupported (415) or the body could not be decoded (400). The
 * patch handler checks its own media types. Undefined if the request passes.
 */
export function checkHeaders({ request, info, resource }: ResourceRequest): Status | undefined {
  const { accept, contentType, method, body, bodyFault } = request
  if (accept) {
    const verb = info.verb === 'list' || info.verb === 'watch' ? info.verb : 'other'
    const rejection = notAcceptableStatus(accept, verb, endpointKindOf(info))
    if (rejection) return rejection
    const isUnstructured = resource.custom !== undefined && info.subresource !== 'scale'
    if (isUnstructured && withoutPlainProtobuf(accept) === '') return protobufNotAcceptableStatus()
  }
  if (contentType && method !== 'PATCH' && method !== 'GET') {
    const hasBody = method !== 'DELETE' || body !== undefined || bodyFault !== undefined
    if (hasBody && bodyFormat(contentType) === undefined) return unsupportedBodyStatus()
  }
  return bodyFault === undefined ? undefined : badRequestStatus(bodyFault)
}
