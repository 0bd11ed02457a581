/** The ports on which the controller manager and the scheduler serve `/healthz`. */
export const healthPorts = { 'controller-manager': 10_257, scheduler: 10_259 } as const

export interface HealthResponse {
  readonly status: number
  readonly body: string
}

/** Whether each health check passes, by name. */
export type HealthChecks = { readonly [name: string]: boolean }
export type HealthQuery = { readonly verbose?: string; readonly exclude?: string }

/**
 * Responds to a path such as `/readyz`, or `/readyz/etcd` for a single check, like upstream's
 * `healthz` package. Undefined for an unknown check.
 */
export function healthResponse(
  path: string,
  { verbose, exclude }: HealthQuery,
  checks: HealthChecks,
): HealthResponse | undefined {
  const [, root, ...subpath] = path.split('/')
  const selected = subpath.join('/')
  if (selected) {
    if (!Object.hasOwn(checks, selected)) return undefined
    return checks[selected] ? passed : plainText(500, `internal server error: ${selected} failed`)
  }
  const names = Object.keys(checks)
  const hasFailed = names.some((name) => !checks[name] && name !== exclude)
  if (!hasFailed && verbose === undefined) return passed
  const lines = names.map((name) => {
    if (name === exclude) return `[+]${name} excluded: ok\n`
    return checks[name] ? `[+]${name} ok\n` : `[-]${name} failed: reason withheld\n`
  })
  const summary = `${root} check ${hasFailed ? 'failed' : 'passed'}\n`
  return plainText(hasFailed ? 500 : 200, lines.join('') + summary)
}

const headers = { 'Content-Type': 'text/plain; charset=utf-8' }
const plainText = (status: number, body: string) => ({ status, body, headers })
const passed = plainText(200, 'ok')
