import type { ApiResponse } from '../../../client/request'
import type { ServedResource } from '../resources'

/** The warning for each deprecated resource, by storage prefix. */
const DEPRECATED: ReadonlyMap<string, string> = new Map([
  ['/registry/componentstatuses/', 'v1 ComponentStatus is deprecated in v1.19+'],
  [
    '/registry/endpoints/',
    'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  ],
])

/** Returns the deprecation warnings to send with every response for a resource. */
export function deprecationOf({ prefix }: ServedResource): readonly string[] {
  const text = DEPRECATED.get(prefix)
  return text === undefined ? none : [text]
}

const none: readonly string[] = []

/**
 * If a response's warnings total more characters than this, each is truncated to `truncatedLength`
 * and those past the limit are dropped.
 */
const totalMax = 4096
const cutTo = 256

/**
 * Prepends warnings to a response's `Warning` header, like upstream's `WithWarningRecorder` filter.
 * Drops duplicates and warnings that contain control characters.
 */
export function withWarnings(response: ApiResponse, earlier: readonly string[]): ApiResponse {
  if (earlier.length === 0) return response
  const all = new Set([...earlier, ...warningTexts(response.headers?.Warning)])
  const texts = [...all].filter((text) => !/\p{Cc}/u.test(text))
  if (texts.length === 0) return response
  const length = texts.reduce((sum, text) => sum + text.length, 0)
  const shown = length > totalMax ? shortened(texts) : texts
  const Warning = shown.map((text) => `299 - "${text.replace(/["\\]/g, '\\$&')}"`).join(', ')
  return { ...response, headers: { ...response.headers, Warning } }
}

function shortened(texts: readonly string[]): string[] {
  const shown: string[] = []
  let length = 0
  for (const text of texts) {
    if (length >= totalMax) break
    shown.push(text.slice(0, cutTo))
    length += Math.min(text.length, cutTo)
  }
  return shown
}

/** Parses a `Warning` header into its messages. */
export function warningTexts(header = ''): string[] {
  const quoted = header.matchAll(/299 - "((?:[^"\\]|\\.)*)"/g)
  return [...quoted].map(([, text = '']) => text.replace(/\\(.)/g, '$1'))
}
