// Every test that types a command checks that what it admits in words is also in the gap record.
import type { GapRecord } from '#engine/sim/gap-record'

/** "Kubarium doesn't simulate", "isn't simulated", "simulates only", and a container's guess. */
const admission = /(n't|not) simulate|simulates only|only partly simulated|kubarium: guessing/

/**
 * Throws if a command's output admits a gap, although the run has recorded none. A log or an Event may
 * quote an earlier gap, so any entry counts for standard output, but only a new one for standard error.
 */
export function assertGapsRecorded(
  record: GapRecord,
  reachedCountBefore: number,
  { stdout, stderr }: { readonly stdout: string; readonly stderr: string },
): void {
  const find = (text: string) => text.split('\n').find((line) => admission.test(line))
  const line =
    (record.reachedCount === reachedCountBefore && find(stderr)) ||
    (record.reachedCount === 0 && find(stdout))
  if (line) throw new Error(`this message has no entry in the gap record: ${line}`)
}
