// Decodes the body of a request for a custom resource: apiextensions-apiserver's
// `schemaCoercingDecoder`.

import { goQuote, sortedJson } from '../../std/go-text'
import type { BodyToDecode } from '../kinds/custom-kind'
import type { KubeObject } from '../object'
import {
  badRequest,
  type DecodeResult,
  parseBody,
  parseTypeMeta,
  unrecognizedBody,
} from '../schema/decode'
import type { DecodedValue } from '../schema/decode-value'
import { prune } from './pruning'
import type { CustomVersion } from './strategy'

/** Prunes an object, such as the result of a patch, and reports it as `decodeValue` would. */
export function coerceObject({ schema }: CustomVersion, object: unknown): DecodedValue {
  const { value, error, unknownFields } = prune(schema, object)
  const strict = unknownFields.map((path) => `unknown field "${path}"`)
  return { value, error, conversionError: error, strict }
}

export function decodeCustomResource(version: CustomVersion, request: BodyToDecode): DecodeResult {
  const { fieldValidation = 'Warn' } = request
  const expected = { body: request.body, kind: version.kind }
  const parsed = parseBody(expected)
  if ('status' in parsed) return { ok: false, status: parsed.status }
  const { body, duplicates } = parsed
  const typeMeta = parseTypeMeta(body)
  if (typeof typeMeta === 'string') return unrecognizedBody(expected, typeMeta)
  const { apiVersion = '', kind } = typeMeta
  if (kind === undefined) {
    const text = typeof request.body === 'string' ? request.body : sortedJson(body)
    return unrecognizedBody(expected, `Object 'Kind' is missing in '${text}'`)
  }
  if (apiVersion !== version.apiVersion) {
    const versions = `(${apiVersion}) does not match the expected API version (${version.apiVersion})`
    return badRequest(`the API version in the data ${versions}`)
  }
  // The strategy rejects an object of another kind, so its fields aren't reported as unknown.
  const schema = kind === version.kind ? version.schema : anyObject
  const { value, error, strict } = coerceObject({ ...version, schema }, body)
  const warnings = fieldValidation === 'Ignore' ? [] : [...duplicates, ...strict]
  const isRejected = fieldValidation === 'Strict' && warnings.length > 0
  const reason = error ?? (isRejected ? `strict decoding error: ${warnings.join(', ')}` : undefined)
  if (reason === undefined) return { ok: true, object: value as KubeObject, warnings }
  const name = goQuote(apiVersion.slice(apiVersion.indexOf('/') + 1))
  return badRequest(`${kind} in version ${name} cannot be handled as a ${version.kind}: ${reason}`)
}

const anyObject = { 'x-kubernetes-preserve-unknown-fields': true }
