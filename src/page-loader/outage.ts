/**
 * Why one of the site's files hasn't arrived. `network`: the request failed or stalled. `gone`: the
 * host no longer has the file, or the browser refuses to request it again, so only a reload helps.
 */
export type DownloadOutage = 'network' | 'gone'

type Listener = (outage: DownloadOutage | undefined) => void

/** By the download or worker that reported it. */
const outages = new Map<unknown, DownloadOutage>()
const listeners = new Set<Listener>()

/** The worst outage in this page or worker. Undefined if no download is waiting. */
export function currentOutage(): DownloadOutage | undefined {
  const all = [...outages.values()]
  return all.includes('gone') ? 'gone' : all[0]
}

/** Replaces the outage that `source` reported earlier. Undefined ends it. */
export function reportOutage(source: unknown, outage: DownloadOutage | undefined): void {
  const before = currentOutage()
  if (outage) outages.set(source, outage)
  else outages.delete(source)
  const after = currentOutage()
  if (after !== before) for (const listener of listeners) listener(after)
}

/** Calls `listener` when `currentOutage` changes, until the returned function is called. */
export function subscribeToOutage(listener: Listener): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}
