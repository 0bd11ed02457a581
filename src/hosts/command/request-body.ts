import { findResource } from '#engine/api/machinery/discovery'
import { bodyFormat } from '#engine/api/machinery/negotiation'
import { requestInfo } from '#engine/api/machinery/request-info'
import { readProtobuf, type VersionedKind } from '#engine/api/protobuf/envelope'
import { decodeErrorMessage } from '#engine/api/schema/decode'
import type { ApiRequest } from '#engine/client/request'
import { duplicateKeysError, parseYaml } from '#engine/std/yaml-text'

/**
 * Decodes a request body. JSON stays a string, which the API server parses itself, while YAML and
 * protobuf are decoded to objects. A decoding error is returned in `bodyFault`.
 */
export function decodeRequestBody(
  request: Pick<ApiRequest, 'method' | 'path' | 'contentType' | 'query'>,
  bytes: Buffer,
): Pick<ApiRequest, 'body' | 'bodyFault'> {
  const { method, contentType } = request
  const format = method === 'PATCH' ? patchFormat(contentType) : (bodyFormat(contentType) ?? 'json')
  const needsBody = method === 'POST' || method === 'PUT'
  if (bytes.length === 0 && (format === 'json' || !needsBody)) return {}
  if (format === 'json') return { body: bytes.toString('utf8') }
  const expected = expectedKind(request)
  const decodeFailure = (error: string, found?: VersionedKind) => {
    const body = bytes.toString('latin1')
    return { bodyFault: decodeErrorMessage({ expected: expected?.kind ?? '', error, found, body }) }
  }
  if (format === 'yaml') {
    const text = bytes.toString('utf8')
    const parsed = parseYaml(text)
    const isStrict = parsed.ok && request.query?.fieldValidation === 'Strict'
    const duplicates = isStrict ? duplicateKeysError(text) : undefined
    if (duplicates && method === 'PATCH') {
      return {
        bodyFault: `error strict decoding YAML: error converting YAML to JSON: ${duplicates}`,
      }
    }
    if (parsed.ok && duplicates) {
      const { apiVersion = '', kind = '' } = parsed.value as Partial<VersionedKind>
      const found = { apiVersion: String(apiVersion), kind: String(kind) }
      const error = `strict decoding error: ${duplicates}`
      return {
        bodyFault: decodeErrorMessage({
          expected: expected?.kind ?? found.kind,
          error,
          found,
          body: text,
        }),
      }
    }
    if (parsed.ok) return { body: parsed.value }
    if (method !== 'PATCH') return decodeFailure(parsed.error)
    return { bodyFault: `error decoding YAML: ${parsed.error}` }
  }
  const decoded = readProtobuf(bytes, expected)
  return decoded.ok ? { body: decoded.object } : decodeFailure(decoded.error, decoded.kind)
}

/** Returns the format of a PATCH body. Only a server-side apply patch may be YAML. */
function patchFormat(contentType: string | undefined): 'json' | 'yaml' {
  return contentType?.startsWith('application/apply-patch+yaml') ? 'yaml' : 'json'
}

/**
 * Returns the kind that the request's path expects, because a protobuf body may omit its kind.
 * Undefined if the resource is unknown.
 */
function expectedKind({
  method,
  path,
}: Pick<ApiRequest, 'method' | 'path'>): VersionedKind | undefined {
  if (method === 'DELETE') return { apiVersion: 'v1', kind: 'DeleteOptions' }
  const { group, version, resource, subresource } = requestInfo(method, path)
  const found = findResource(group, version, resource, subresource)
  if (!found) return undefined
  const [kindGroup, kindVersion] = [found.group ?? group, found.version ?? version]
  return {
    apiVersion: kindGroup === '' ? kindVersion : `${kindGroup}/${kindVersion}`,
    kind: found.kind,
  }
}
