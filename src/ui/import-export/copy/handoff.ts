// Hands a planned copy from an attached page to a new tab, without storing it anywhere.
import { simulatorParameter } from '../../base/modes/attach-mode'
import { COPY_FRAGMENT_PREFIX, type PlannedCopy } from './copy-state'

/** How long a new tab waits for the plan. The browser may throttle the tab that sends it. */
const HANDOFF_TIMEOUT_MS = 20_000
const READY = 'ready'

const openChannel = (id: string) => new BroadcastChannel(`kubarium.copy.${id}`)

/** The URL of a simulator that requests the copy with this id. It doesn't have the page's token. */
export function handoffUrl(id: string): string {
  return `${location.pathname}?${simulatorParameter}${COPY_FRAGMENT_PREFIX}${id}`
}

/** Sends a copy to the first tab that requests it. Returns the function that withdraws the offer. */
export function offerCopy(id: string, copy: PlannedCopy, onSent: () => void): () => void {
  const channel = openChannel(id)
  channel.onmessage = ({ data }) => {
    if (data !== READY) return
    channel.postMessage(copy)
    channel.close()
    onSent()
  }
  return () => channel.close()
}

/** Requests the copy that another tab offers. */
export function receiveCopy(id: string): Promise<PlannedCopy> {
  const channel = openChannel(id)
  const received = new Promise<PlannedCopy>((resolve, reject) => {
    const message = "the real cluster's tab didn't send it. Start the copy again in that tab"
    setTimeout(() => reject(new Error(message)), HANDOFF_TIMEOUT_MS)
    channel.onmessage = ({ data }) => data !== READY && resolve(data as PlannedCopy)
  })
  channel.postMessage(READY)
  return received.finally(() => channel.close())
}
