import { isUp } from '../lab-store'
import type { Session } from '../session'

const POLL_INTERVAL_MS = 16
/** The number of polls for which a replayed cluster's API server may leave the first lists unanswered. */
const LIST_POLLS_MAX = 25

/**
 * Resolves when the page can show a replayed, paused cluster, or when its session has closed. If the API
 * server can't answer at that moment, as during an etcd election, the objects are read from etcd.
 */
export async function waitForReplay({ lab, cluster, api, engine, ended }: Session): Promise<void> {
  const sleep = () => new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS))
  while (!ended.aborted && !isUp(lab.get())) await sleep()
  for (let polls = 0; polls < LIST_POLLS_MAX && !cluster.isListed(); polls += 1) await sleep()
  if (ended.aborted) return
  if (!cluster.isListed()) await cluster.seed((kinds) => engine.lab.objects(kinds).catch(() => []))
  api.markStarted()
}
