// Explains why a script's sandbox has ended.
import { parseError } from './log'
import { memoryBytesMax } from './sandbox/quickjs'
import type { SandboxFault } from './sandbox/sandbox'

/** The CPU time for loading the module, for one reconcile, or for a timer between reconciles. */
export const budgetSeconds = 10

const predicates: Record<SandboxFault, string> = {
  fuel: `used its whole budget of ${budgetSeconds}s of CPU time. Look for an endless loop or a slow regular expression.`,
  memory: `ran out of memory. A script can use ${memoryBytesMax / 2 ** 20}Mi, or its container's limit if that is lower.`,
  stack: 'ended in a stack overflow. Look for endless recursion, or deeply nested code or data.',
  abort: 'crashed the JavaScript engine.',
}

const endlessLoop = /\b(while ?\((true|1)\)|for ?\(; ?; ?\))/
const linesAheadMax = 5

/** Returns a sentence without its subject, and then the frames of `stack`. */
export function describeFault(
  fault: SandboxFault,
  stack: string,
  readModule: (path: string) => string | undefined,
): string {
  const { frames, at } = parseError(stack)
  if (fault !== 'fuel' || !at) return [predicates[fault], ...frames].join('\n')
  // QuickJS has no position for an empty `while (true)`, and reports the statement before it.
  const lines = (readModule(at.path) ?? '').split('\n').splice(at.line - 1, linesAheadMax)
  const [loop = []] = lines.flatMap((line, offset) => {
    const found = endlessLoop.exec(line)
    return found ? `    at ${found[0]} (${at.path}:${at.line + offset}:${found.index + 1})` : []
  })
  return [predicates[fault]].concat(loop, frames).join('\n')
}
