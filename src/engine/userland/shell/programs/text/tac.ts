import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'
import { withMemoryTracker } from './memory'

const rules = { short: 'brs:', ignored: 'b r s', usage: '[FILE]...' }

/** The `tac` command of GNU coreutils and busybox: prints each file's lines in reverse order. */
export const tac = withMemoryTracker(function* tac(process, memory) {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  let code = 0
  const names = options.operands.length > 0 ? options.operands : ['-']
  // busybox reverses all files as a single stream, so the last file comes first.
  for (const name of process.style === 'gnu' ? names : names.toReversed()) {
    const input = yield* openInput(process, name, { gnu: "failed to open '%' for reading" })
    if (!input) {
      code = 1
      continue
    }
    const lines = new LineReader(process, input)
    const all: string[] = []
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      all.push(lines.isTerminated ? `${line}\n` : line)
      yield* memory.charge(line.length)
    }
    while (all.length > 0) yield* process.write(all.pop() as string)
  }
  return code
})
