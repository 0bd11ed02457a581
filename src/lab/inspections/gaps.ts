/** A refusal, in the wordings that programs use. A notice about an ignored option is none. */
const refusal = /Kubarium (doesn't simulate(?!.* no effect)|simulates only|only downloads|can't )/
/** What a container prints in place of a program that it doesn't run. */
const guess =
  /^(kubarium: (guessing that|this image is only partly)|simulated as a generic server for) /
const messageLengthMax = 400

/** Returns the line of a program's output that shows it reached something that isn't simulated. */
export function findGap(output: string, code: number): string | undefined {
  if (!/ubarium|simulated/.test(output)) return undefined
  return output
    .split('\n')
    .map((line) => line.trim().slice(0, messageLengthMax))
    .find((line) => guess.test(line) || (code !== 0 && refusal.test(line)))
}
