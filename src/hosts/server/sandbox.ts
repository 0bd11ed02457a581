// The API shares its origin with the playground, and its proxy routes return whatever a pod sends.
// These rules keep a pod from a shared link away from the user's stored runs and manifests.
import type { ServerResponse } from 'node:http'

/** Gives the response an opaque origin in a browser, with scripts and forms disabled. */
export function sandbox(response: ServerResponse): void {
  response.setHeader('content-security-policy', 'sandbox')
  response.setHeader('x-content-type-options', 'nosniff')
}

/** Headers that change a browser's state for the whole origin, in spite of the sandbox. */
const originHeaders: ReadonlySet<string> = new Set([
  'alt-svc',
  'clear-site-data',
  'nel',
  'report-to',
  'service-worker-allowed',
  'set-cookie',
  'strict-transport-security',
])

/** Adds a header of the cluster's response, without weakening the sandbox. */
export function forwardHeader(response: ServerResponse, name: string, value: string): void {
  const key = name.toLowerCase()
  const isBrowser = /^mozilla\//i.test(response.req.headers['user-agent'] ?? '')
  if (key === 'x-content-type-options' || (isBrowser && originHeaders.has(key))) return
  // Node writes a header byte by byte, and a warning may quote any text.
  const bytes = Buffer.from(value).toString('latin1')
  // A browser enforces every policy that it receives.
  if (key === 'content-security-policy') response.appendHeader(name, bytes)
  else response.setHeader(name, bytes)
}
