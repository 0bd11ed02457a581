// Applies the body of a PATCH request: the API server's `jsonPatcher` and `smpPatcher`.

import { goValue, sortedJson } from '../../std/go-text'
import { parseJson } from '../../std/json'
import { isPlainObject } from '../../std/plain-object'
import type { Status } from '../generated/meta-v1'
import { invalid, invalidStatus, Path } from '../machinery/field'
import {
  badRequestStatus,
  failure,
  requestEntityTooLargeStatus,
  unknownErrorStatus,
  unprocessableStatus,
  unsupportedPatchTypeStatus,
} from '../machinery/status'
import type { KubeObject } from '../object'
import type { FieldValidation } from '../schema/decode'
import { type DecodedValue, decodeValue } from '../schema/decode-value'
import type { StructType } from '../schema/schema'
import { applyJsonPatch, JSON_PATCH_OPERATIONS_MAX } from './json-patch'
import { applyMergePatch } from './merge-patch'
import { applyStrategicPatch } from './strategic-patch'

export const JSON_PATCH = 'application/json-patch+json'
export const MERGE_PATCH = 'application/merge-patch+json'
export const STRATEGIC_MERGE_PATCH = 'application/strategic-merge-patch+json'

export interface PatchRequest {
  /** The request's content type. Parameters after a semicolon are ignored. */
  readonly contentType: string
  /** The patch, as a JSON string or as plain data. */
  readonly patch: unknown
  readonly original: KubeObject
  readonly type: StructType
  /** Decodes the patched object of a custom resource, which has no Go type. */
  readonly coerce?: ((object: unknown) => DecodedValue) | undefined
  readonly fieldValidation?: FieldValidation
}

export type PatchResult =
  | { readonly ok: true; readonly object: KubeObject; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly status: Status }

/**
 * Applies a JSON, merge or strategic merge patch and decodes the result, with the API server's
 * errors. The original is not mutated, and is returned if nothing changes. Patches apply to the
 * versioned object, so `original` must include `apiVersion` and `kind`.
 */
export function applyPatch(request: PatchRequest): PatchResult {
  const contentType = request.contentType.split(';')[0]!.trim()
  const parsed = parsePatch(request.patch)
  if ('status' in parsed) return { ok: false, status: parsed.status }
  switch (contentType) {
    case JSON_PATCH:
      return applyJson(request, parsed.patch)
    case MERGE_PATCH:
      return applyMerge(request, parsed)
    case STRATEGIC_MERGE_PATCH:
      return applyStrategic(request, parsed)
    default:
      return reject(unsupportedPatchTypeStatus())
  }
}

interface ParsedPatch {
  readonly patch: unknown
  readonly duplicates: readonly string[]
}

function parsePatch(patch: unknown): ParsedPatch | { readonly status: Status } {
  if (typeof patch !== 'string') return { patch, duplicates: [] }
  const parsed = parseJson(patch)
  if (parsed.ok) {
    const duplicates = parsed.duplicates.map((path) => `duplicate field ${JSON.stringify(path)}`)
    return { patch: parsed.value, duplicates }
  }
  if (parsed.tooLarge !== undefined) return { status: requestEntityTooLargeStatus(parsed.tooLarge) }
  return { status: badRequestStatus(`error decoding patch: ${parsed.error}`) }
}

function reject(status: Status): PatchResult {
  return { ok: false, status }
}

function applyJson(request: PatchRequest, patch: unknown): PatchResult {
  if (Array.isArray(patch) && patch.length > JSON_PATCH_OPERATIONS_MAX) {
    const message = `The allowed maximum operations in a JSON patch is ${JSON_PATCH_OPERATIONS_MAX}, got ${patch.length}`
    return reject(failure(413, 'RequestEntityTooLarge', `Request entity too large: ${message}`))
  }
  const patched = applyJsonPatch(request.original, patch)
  if (patched.ok) return decodePatched(request, patched.value, [])
  return reject(
    patched.reason === 'malformed' ? badRequestStatus(patched.error) : unprocessableStatus(),
  )
}

function applyMerge(request: PatchRequest, parsed: ParsedPatch): PatchResult {
  if (!isPlainObject(parsed.patch)) return reject(badRequestStatus('Invalid JSON Patch'))
  return decodePatched(request, applyMergePatch(request.original, parsed.patch), parsed.duplicates)
}

function decodePatched(
  request: PatchRequest,
  value: unknown,
  duplicates: readonly string[],
): PatchResult {
  if (value === request.original)
    return applyFieldValidation(request, request.original, duplicates, () => '')
  const typed = request.coerce?.(value) ?? decodeValue(request.type, value, request.original)
  const formatValue = (): string => sortedJson(value)
  if (typed.error !== undefined) return reject(invalidPatchStatus(formatValue(), typed.error))
  const strict = [...duplicates, ...typed.strict]
  return applyFieldValidation(request, typed.value as KubeObject, strict, formatValue)
}

function applyStrategic(request: PatchRequest, parsed: ParsedPatch): PatchResult {
  const patched = applyStrategicPatch(request.type, request.original, parsed.patch)
  if (!patched.ok) {
    if (patched.code === 400) return reject(badRequestStatus(patched.error))
    return reject(patched.code === 422 ? unprocessableStatus() : unknownErrorStatus(patched.error))
  }
  const formatValue = (): string => goValue(parsed.patch)
  if (patched.value === request.original) {
    return applyFieldValidation(request, request.original, parsed.duplicates, formatValue)
  }
  const typed = decodeValue(request.type, patched.value, request.original)
  if (typed.error !== undefined) {
    return reject(invalidPatchStatus(formatValue(), typed.conversionError ?? typed.error))
  }
  const strict = [...parsed.duplicates, ...typed.strict]
  return applyFieldValidation(request, typed.value as KubeObject, strict, formatValue)
}

function applyFieldValidation(
  request: PatchRequest,
  object: KubeObject,
  strict: readonly string[],
  formatValue: () => string,
): PatchResult {
  const validation = request.fieldValidation ?? 'Warn'
  if (strict.length === 0 || validation === 'Ignore') return { ok: true, object, warnings: [] }
  if (validation === 'Warn') return { ok: true, object, warnings: strict }
  return reject(invalidPatchStatus(formatValue(), `strict decoding error: ${strict.join(', ')}`))
}

function invalidPatchStatus(value: string, detail: string): Status {
  return invalidStatus({ group: '', kind: '' }, '', [invalid(Path.of('patch'), value, detail)])
}
