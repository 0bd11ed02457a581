// Content negotiation: k8s.io/apiserver's `endpoints/handlers/negotiation`.
import type { Status } from '../generated/meta-v1'
import { failure } from './status'

/** The media types of API objects, in the API server's order of preference. */
export const mediaTypes = {
  json: 'application/json',
  yaml: 'application/yaml',
  protobuf: 'application/vnd.kubernetes.protobuf',
} as const

export type MediaFormat = keyof typeof mediaTypes
const formats = Object.keys(mediaTypes) as MediaFormat[]
/** The formats in which a watch can be streamed. */
const streamFormats: readonly MediaFormat[] = ['json', 'protobuf']

/** A conversion of the response that the client requests with `as=` in the Accept header. */
export type ResponseTransform = 'Table' | 'PartialObjectMetadata' | 'PartialObjectMetadataList'

export interface NegotiatedFormat {
  readonly format: MediaFormat
  /**
   * The conversion that the Accept header requests, such as to a Table. Undefined if the object is
   * returned unconverted.
   */
  readonly transform?: ResponseTransform
  /** The `meta.k8s.io` version of the requested Table or partial metadata. */
  readonly version?: 'v1' | 'v1beta1'
  /**
   * The version of aggregated discovery, which lists all groups in one document. Undefined if not
   * requested.
   */
  readonly aggregated?: 'v2' | 'v2beta1'
  readonly isPretty?: boolean
}

/**
 * The conversions that an endpoint supports: Tables and partial metadata (`resource`), aggregated
 * discovery (`discovery`), or none (`plain`).
 */
export type EndpointKind = 'resource' | 'discovery' | 'plain'

interface AcceptClause {
  readonly type: string
  readonly subtype: string
  readonly quality: number
  readonly parameters: ReadonlyMap<string, string>
}

const defaultFormat: NegotiatedFormat = { format: 'json' }

/**
 * Chooses the response format from an Accept header. Undefined if the client accepts none that the
 * endpoint supports.
 */
export function negotiate(
  accept: string | undefined,
  endpoint: EndpointKind = 'resource',
): NegotiatedFormat | undefined {
  if (!accept) return defaultFormat
  for (const clause of parseAccept(accept)) {
    for (const format of formats) {
      const [type, subtype] = mediaTypes[format].split('/')
      const isAny = clause.type === '*' && clause.subtype === '*'
      const isOfType = clause.type === type && [subtype, '*'].includes(clause.subtype)
      const found = isAny || isOfType ? matchClause(format, clause, endpoint) : undefined
      if (found) return found
    }
  }
  return undefined
}

function matchClause(
  format: MediaFormat,
  clause: AcceptClause,
  endpoint: EndpointKind,
): NegotiatedFormat | undefined {
  const { parameters } = clause
  const stream = parameters.get('stream')
  if (stream && (stream !== 'watch' || !streamFormats.includes(format))) return undefined
  if (parameters.get('sv')) return undefined
  const isPretty = parameters.get('pretty') === '1'
  const [group = '', version = '', kind = ''] = ['g', 'v', 'as'].map((key) => parameters.get(key))
  if (group + version + kind === '') return { format, isPretty }
  if (endpoint === 'discovery') {
    const isSupportedVersion = version === 'v2' || version === 'v2beta1'
    const isAggregated = group === 'apidiscovery.k8s.io' && kind === 'APIGroupDiscoveryList'
    return isSupportedVersion && isAggregated
      ? { format, isPretty, aggregated: version }
      : undefined
  }
  const isMeta = group === 'meta.k8s.io' && (version === 'v1' || version === 'v1beta1')
  if (endpoint !== 'resource' || !isMeta) return undefined
  if (kind === 'Table') {
    return format === 'protobuf' ? undefined : { format, isPretty, transform: kind, version }
  }
  const isPartial = kind === 'PartialObjectMetadata' || kind === 'PartialObjectMetadataList'
  return isPartial ? { format, isPretty, transform: kind, version } : undefined
}

/**
 * The media type among `types` that the client prefers; ties go to the first. Undefined if it
 * accepts none.
 */
export function preferredType<T extends string>(
  accept: string | undefined,
  types: readonly T[],
): T | undefined {
  for (const clause of parseAccept(accept || '*/*')) {
    const found = types.find((candidate) => {
      const [type, subtype] = candidate.split('/')
      return [type, '*'].includes(clause.type) && [subtype, '*'].includes(clause.subtype)
    })
    if (found) return found
  }
  return undefined
}

/**
 * Parses an Accept header into clauses, sorted by preference: higher quality first, and specific
 * types before wildcards.
 */
function parseAccept(accept: string): AcceptClause[] {
  const clauses: AcceptClause[] = []
  for (const part of accept.split(',')) {
    const [range = '', ...rest] = part.split(';')
    const [type = '', subtype = type === '*' ? '*' : '', ...more] = range.trim().split('/')
    if (subtype === '' || more.length > 0) continue
    const parameters = new Map<string, string>()
    for (const parameter of rest) {
      const [name = '', value = '', ...others] = parameter.split('=')
      if (value !== '' && others.length === 0) parameters.set(name.trim(), value.trim())
    }
    const quality = parameters.has('q') ? Number(parameters.get('q')) || 0 : 1
    const clause = { type: type.trim(), subtype: subtype.trim(), quality, parameters }
    let index = clauses.length
    while (index > 0 && isPreferred(clause, clauses[index - 1]!)) index--
    clauses.splice(index, 0, clause)
  }
  return clauses
}

function isPreferred(a: AcceptClause, b: AcceptClause): boolean {
  if (a.quality > b.quality) return true
  return (a.type !== '*' && b.type === '*') || (a.subtype !== '*' && b.subtype === '*')
}

/** The format of a request body. Undefined if the API server does not support the content type. */
export function bodyFormat(contentType: string | undefined): MediaFormat | undefined {
  if (!contentType) return 'json'
  const type = mediaType(contentType)
  return formats.find((format) => mediaTypes[format] === type)
}

/**
 * Strips the parameters from a content type: `application/json; charset=utf-8` becomes
 * `application/json`.
 */
export function mediaType(contentType: string): string {
  return contentType.split(';', 1)[0]!.trim().toLowerCase()
}

const allMediaTypes = Object.values(mediaTypes)
const streamMediaTypes = streamFormats.map((format) => `${mediaTypes[format]};stream=watch`)

/**
 * The 406 Status for a resource request whose Accept header cannot be satisfied; undefined if it
 * can. As in the API server, the route first needs one of its media types by name, or the full
 * wildcard. Only then are the parameters checked.
 */
export function notAcceptableStatus(
  accept: string,
  verb: 'list' | 'watch' | 'other',
  endpoint: EndpointKind,
): Status | undefined {
  const isStream = verb === 'watch'
  const negotiated = negotiate(accept, endpoint)
  const produced = verb === 'other' ? allMediaTypes : [...allMediaTypes, ...streamMediaTypes]
  const rejection = noRouteStatus(accept, produced)
  if (rejection) return rejection
  if (negotiated && (!isStream || streamFormats.includes(negotiated.format))) return undefined
  const list = (negotiated ? streamMediaTypes : allMediaTypes).join(', ')
  return failure(406, 'NotAcceptable', `only the following media types are accepted: ${list}`)
}

/**
 * go-restful's 406 Status for a route that produces none of the accepted media types. Undefined if
 * it produces one.
 */
export function noRouteStatus(accept: string, produced: readonly string[]): Status | undefined {
  const ranges = accept.split(',').map((part) => part.split(';', 1)[0]!.trim())
  if (ranges.some((range) => range === '*/*' || produced.includes(range))) return undefined
  const message = `406: Not Acceptable\n\nAvailable representations: ${produced.join(', ')}`
  return failure(406, 'NotAcceptable', message, {})
}

/** The 415 Status for a request body with an unsupported content type. */
export function unsupportedBodyStatus(): Status {
  const list = allMediaTypes.join(', ')
  const message = `the body of the request was in an unknown format - accepted media types include: ${list}`
  return failure(415, 'UnsupportedMediaType', message)
}

/**
 * Drops the ranges of an Accept header that request an object as protobuf, which a custom resource
 * has no encoding for. Its PartialObjectMetadata has one.
 */
export function withoutPlainProtobuf(accept: string): string {
  const isPlainProtobuf = (range: string) =>
    range.trim().startsWith(mediaTypes.protobuf) && !range.includes('as=')
  return accept
    .split(',')
    .filter((range) => !isPlainProtobuf(range))
    .join(',')
}

/** The 406 Status for an Accept header that allows only protobuf, for a custom resource. */
export const protobufNotAcceptableStatus = (): Status =>
  failure(
    406,
    'NotAcceptable',
    `only the following media types are accepted: ${allMediaTypes.join(', ')}`,
  )
