import type { TypedLineResult } from '#engine/lab/commands/commands'
import type { DownloadResult } from '#engine/lab/host/download'
import { millis, seconds } from '#engine/sim/time'
import { type Downloader, refuseDownload } from '#hosts/worker/download/downloader'
import { assertGapsRecorded } from '../checkers/gap-notices'
import type { Scenario } from '../scenario/scenario'

/** How long a command line may run, in virtual time. */
const lineTimeout = seconds(600)
const pollInterval = millis(10)

/** Runs a command line until the prompt returns. Yields each URL that a program waits for. */
function* runLine(
  { cluster }: Scenario,
  line: string,
): Generator<string, TypedLineResult, DownloadResult> {
  const { sim } = cluster
  const { reachedCount } = sim.causes.gaps
  let result: ReturnType<typeof cluster.type> = 'nothing was typed'
  sim.inject('workstation.type', () => {
    result = cluster.type({ session: 'test', line })
  })
  const typed = result as ReturnType<typeof cluster.type>
  if (typeof typed === 'string') throw new Error(typed)
  const deadline = sim.now + lineTimeout
  while (!typed.value) {
    if (sim.now > deadline) throw new Error(`the shell prompt did not return after: ${line}`)
    sim.runUntil(sim.now + pollInterval)
    for (const url of cluster.pendingDownloads) {
      const command = { type: 'finishDownload', url, result: yield url } as const
      sim.inject('workstation.download', () => cluster.perform(command))
    }
  }
  assertGapsRecorded(sim.causes.gaps, reachedCount, typed.value)
  return typed.value
}

/**
 * A user at the cluster's workstation. `type` runs a command line, advancing time until the shell
 * prompt returns. `download` stands for the real network.
 */
export function workstationAt(
  lab: Scenario,
  download: (url: string) => DownloadResult = refuseDownload,
): { type(line: string): TypedLineResult } {
  return {
    type(line) {
      const running = runLine(lab, line)
      let step = running.next()
      while (!step.done) step = running.next(download(step.value))
      return step.value
    },
  }
}

/** Like `workstationAt(lab).type(line)`, with a downloader that really fetches. */
export async function typeWithDownloads(
  lab: Scenario,
  line: string,
  download: Downloader,
): Promise<TypedLineResult> {
  const running = runLine(lab, line)
  let step = running.next()
  while (!step.done) step = running.next(await download(step.value, new AbortController().signal))
  return step.value
}
