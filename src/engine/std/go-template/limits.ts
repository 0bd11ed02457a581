// A template runs without yielding to the simulation, so its work is limited. Execution is
// synchronous, which lets all template functions share the counters of this module.
import { TemplateError } from './syntax'

/**
 * A step is about 50 ns of work, such as visiting one item of a list. Large public charts take up
 * to a quarter of the limit, mostly for certificates and password hashes.
 */
const stepsMax = 20_000_000
const charactersPerStep = 8
/** The longest string. A release must fit into a Secret of 1 MiB when it is compressed. */
const lengthMax = 16_000_000
/** The nesting of blocks, calls and data together. It takes under 450 kB of stack. */
const depthMax = 400

let stepsLeft = Number.POSITIVE_INFINITY
let depth = 0

/** A template exceeded a limit. Unlike other errors, it names only the innermost template. */
export class TemplateLimitError extends TemplateError {}

/** Runs `work` with a new allowance of steps. Outside of it, steps are not limited. */
export function withLimits<T>(work: () => T): T {
  stepsLeft = stepsMax
  try {
    return work()
  } finally {
    stepsLeft = Number.POSITIVE_INFINITY
  }
}

export function spend(steps: number): void {
  if (steps > 0) stepsLeft -= steps
  if (stepsLeft >= 0) return
  throw new TemplateLimitError(
    `exceeded Kubarium's limit of ${stepsMax} steps; look for a huge loop or value`,
  )
}

export function checkLength(length: number): void {
  if (length <= lengthMax) return
  throw new TemplateLimitError(`the text exceeds Kubarium's limit of ${lengthMax} characters`)
}

/** Accounts for reading or building a string. Call it before building one that may be huge. */
export function spendOnText(length: number): void {
  checkLength(length)
  spend(length / charactersPerStep)
}

/** Accounts for processing a string one character at a time, which is slower than copying it. */
export function spendOnCharacters(length: number): void {
  spend(length * 2)
}

/** Accounts for encoding each character outside ASCII. */
export function spendOnEncoding(text: string): void {
  for (const _ of text.matchAll(/[^\0-\x7f]/g)) spend(30)
}

/** Runs `work` one level deeper. Every recursion over templates or their data goes through it. */
export function nested<T>(work: () => T): T {
  if (depth >= depthMax) {
    const hint = 'look for a template that calls itself, or a dict that contains itself'
    throw new TemplateLimitError(`exceeded maximum template depth (${depthMax}); ${hint}`)
  }
  spend(8)
  depth++
  try {
    return work()
  } finally {
    depth--
  }
}
