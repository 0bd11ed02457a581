/** Of a Host header: without its port, in lower case. */
export function hostOf(header: string | undefined): string {
  return (header ?? '').replace(/:\d+$/, '').toLowerCase()
}

/** Whether a name, which may begin with `*.` for one label, is good for a host. */
export function isNameFor(name: string, host: string): boolean {
  if (!name.startsWith('*.')) return name.toLowerCase() === host
  const dot = host.indexOf('.')
  return dot > 0 && host.slice(dot) === name.slice(1).toLowerCase()
}

/** What is kept for a host: by its own name, or by the wildcard for its last labels. */
export function byHost<T>(all: ReadonlyMap<string, T>, host: string): T | undefined {
  return all.get(host) ?? all.get(`*${host.slice(Math.max(0, host.indexOf('.')))}`)
}
