import type { LabState } from '#engine/lab/state'
import type { LabStore } from '../../session/engine/lab-store'

type History = Map<string, { readonly state: string; readonly since: number }>

const histories = new WeakMap<LabStore, History>()

/**
 * Starts recording when each one-way network link became cut or slow. Returns a function that stops
 * recording.
 */
export function trackLinkFaults(lab: LabStore): () => void {
  const history: History = histories.get(lab) ?? new Map()
  histories.set(lab, history)
  const sync = () => record(history, lab.get())
  sync()
  return lab.subscribe(sync)
}

function record(history: History, state: LabState | undefined): void {
  if (!state) return
  const present = new Set<string>()
  for (const { id, links } of state.machines) {
    for (const link of links) {
      const key = `${id}>${link.to}`
      present.add(key)
      if (history.get(key)?.state === link.state) continue
      history.set(key, { state: link.state, since: state.time })
    }
  }
  for (const key of history.keys()) {
    if (!present.has(key)) history.delete(key)
  }
}

/**
 * Returns the virtual time in microseconds since which a one-way link has had its current fault.
 * Undefined if the link is healthy.
 */
export function linkFaultSince(lab: LabStore, from: string, to: string): number | undefined {
  return histories.get(lab)?.get(`${from}>${to}`)?.since
}
