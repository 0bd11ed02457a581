// The API shares its origin with the playground, and its proxy routes return whatever a pod sends.
// These headers keep a pod from a shared link from reading the user's stored runs and manifests.
import type { ServerResponse } from 'node:http'

/** Gives the response an opaque origin in a browser, with scripts and forms disabled. */
export function applySandbox(response: ServerResponse): void {
  response.setHeader('content-security-policy', 'sandbox')
  response.setHeader('x-content-type-options', 'nosniff')
}

/** Headers that change a browser's state for the whole origin, even on a sandboxed response. */
const originHeaders: ReadonlySet<string> = new Set([
  'alt-svc',
  'clear-site-data',
  'nel',
  'report-to',
  'service-worker-allowed',
  'set-cookie',
  'strict-transport-security',
])

/** Copies a header from the cluster's response, unless it would weaken the sandbox. */
export function forwardHeader(response: ServerResponse, name: string, value: string): void {
  const key = name.toLowerCase()
  const isBrowser = /^mozilla\//i.test(response.req.headers['user-agent'] ?? '')
  if (key === 'x-content-type-options' || (isBrowser && originHeaders.has(key))) return
  // Node writes header values as Latin-1, and a warning can contain any character, so pass the
  // UTF-8 bytes.
  const bytes = Buffer.from(value).toString('latin1')
  // Append the policy instead of replacing the sandbox. A browser enforces every policy that it
  // receives.
  if (key === 'content-security-policy') response.appendHeader(name, bytes)
  else response.setHeader(name, bytes)
}
