import { isUp } from '../engine/lab-store'
import type { Session } from '../owners/session'

const POLL_INTERVAL_MS = 16

/** Resolves when the page has a replayed cluster's objects, or when its session has closed. */
export async function waitForReplay({ lab, cluster, ended }: Session): Promise<void> {
  while (!ended.aborted && !(isUp(lab.get()) && cluster.isListed())) {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS))
  }
}
