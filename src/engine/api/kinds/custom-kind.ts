// Selects the decoder, type and strategy of a resource, whether it is built in or custom.

import type { KubeObject, ResourceRef } from '../object'
import { type DecodeRequest, type DecodeResult, decodeBody } from '../schema/decode'
import type { DecodedValue } from '../schema/decode-value'
import { type StructType, structOfKind, type TypeNode } from '../schema/schema'
import { strategyFor } from './registry'
import type { KindStrategy } from './strategy'

export type BodyToDecode = Pick<DecodeRequest, 'body' | 'fieldValidation' | 'baseline'>

/** What one version of a CustomResourceDefinition provides in place of a Go type. */
export interface CustomKind {
  readonly strategy: KindStrategy
  /** The schema's list and map types, for server-side apply. */
  readonly type: StructType
  /** The type that an applied configuration must fit. */
  readonly configurationType: TypeNode
  /** Decodes a request body and prunes its unknown fields. The strategy applies the defaults. */
  decode(request: BodyToDecode): DecodeResult
  /** Prunes an object that is already parsed, such as the result of a patch. */
  coerce(object: unknown): DecodedValue
  /** The warnings for a valid create or update. `old` is undefined for a create. */
  warnings(object: KubeObject, old: KubeObject | undefined): readonly string[]
}

export interface KindRef extends ResourceRef {
  /** Undefined for a built-in resource. */
  readonly custom?: CustomKind | undefined
  /** Returns the rules of CustomResourceDefinition itself, which are loaded lazily. */
  readonly lazyRules?: () => Pick<CustomKind, 'strategy' | 'warnings'>
}

export function decodeAs(
  resource: Omit<KindRef, 'resource' | 'namespaced'>,
  request: BodyToDecode,
): DecodeResult {
  const { group, version, kind, custom } = resource
  if (custom) return custom.decode(request)
  const { body, fieldValidation, baseline } = request
  return decodeBody({ body, group, version, kind, fieldValidation, baseline })
}

export function strategyOfResource(resource: KindRef): KindStrategy {
  const { group, namespaced, custom } = resource
  return (
    (custom ?? resource.lazyRules?.())?.strategy ??
    strategyFor(group, resource.resource, namespaced)
  )
}

export function structOfResource({ group, version, kind, custom }: KindRef): StructType {
  return custom?.type ?? (structOfKind(group, version, kind) as StructType)
}
