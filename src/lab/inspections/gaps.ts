/** A refusal, as all programs word it. A notice about an ignored option is none. */
const refusal = /Kubarium doesn't simulate(?!.* no effect)/
/** What a container prints in place of a program that it doesn't run. */
const guess = /^kubarium: guessing that /
const messageLengthMax = 400

/** Returns the line of a program's output that shows it reached something that isn't simulated. */
export function findGap(output: string, code: number): string | undefined {
  if (!output.includes('ubarium')) return undefined
  return output
    .split('\n')
    .map((line) => line.trim().slice(0, messageLengthMax))
    .find((line) => guess.test(line) || (code !== 0 && refusal.test(line)))
}
