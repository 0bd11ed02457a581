/** Returns the hostname in a Host header: without the port and a final dot, in lower case. */
export function hostOf(header: string | undefined): string {
  return (header ?? '').replace(/\.?(:\d+)?$/, '').toLowerCase()
}

/**
 * Whether a name from an Ingress rule or a certificate matches a host. A leading `*.` matches
 * exactly one label.
 */
export function matchesHostname(name: string, host: string): boolean {
  if (!name.startsWith('*.')) return name.toLowerCase() === host
  const dot = host.indexOf('.')
  return dot > 0 && host.slice(dot) === name.slice(1).toLowerCase()
}

/**
 * Looks up a host in a map: by its exact name first, and then by the wildcard that replaces its
 * first label.
 */
export function lookupByHost<T>(all: ReadonlyMap<string, T>, host: string): T | undefined {
  return all.get(host) ?? all.get(`*${host.slice(Math.max(0, host.indexOf('.')))}`)
}
