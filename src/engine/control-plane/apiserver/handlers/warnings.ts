import type { ApiResponse } from '../../../client/request'
import { parseWarningHeader } from '../../../client/result'
import type { ServedResource } from '../resources'

/** The warning for each deprecated resource, by storage prefix. */
const DEPRECATED: ReadonlyMap<string, string> = new Map([
  ['/registry/componentstatuses/', 'v1 ComponentStatus is deprecated in v1.19+'],
  [
    '/registry/services/endpoints/',
    'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  ],
])

/** Returns the deprecation warnings to send with every response for a resource. */
export function deprecationWarnings({ prefix, custom }: ServedResource): readonly string[] {
  const text = custom ? custom.deprecationWarning : DEPRECATED.get(prefix)
  return text === undefined ? none : [text]
}

const none: readonly string[] = []

/**
 * If a response's warnings total more characters than this, each is truncated to `truncatedLength`
 * and those past the limit are dropped.
 */
const totalMax = 4096
const truncatedLength = 256

/**
 * Prepends warnings to a response's `Warning` header, like upstream's `WithWarningRecorder` filter.
 * Drops duplicates and warnings that contain control characters.
 */
export function withWarnings(response: ApiResponse, earlier: readonly string[]): ApiResponse {
  if (earlier.length === 0) return response
  const all = new Set([...earlier, ...parseWarningHeader(response.headers?.Warning)])
  const warnings = [...all].filter((text) => !/\p{Cc}/u.test(text))
  if (warnings.length === 0) return response
  const length = warnings.reduce((sum, text) => sum + text.length, 0)
  const sent = length > totalMax ? truncateWarnings(warnings) : warnings
  const Warning = sent.map((text) => `299 - "${text.replace(/["\\]/g, '\\$&')}"`).join(', ')
  return { ...response, headers: { ...response.headers, Warning } }
}

function truncateWarnings(warnings: readonly string[]): string[] {
  const truncated: string[] = []
  let length = 0
  for (const text of warnings) {
    if (length >= totalMax) break
    truncated.push(text.slice(0, truncatedLength))
    length += Math.min(text.length, truncatedLength)
  }
  return truncated
}
