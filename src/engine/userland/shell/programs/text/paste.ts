// The `paste` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../../std/bytes'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'

const rules = {
  short: 'd:s',
  gnu: { short: 'z', long: { delimiters: 'd', serial: 's', 'zero-terminated': 'z' } },
  ignored: 'z',
  usage: '[-d LIST] [-s] [FILE]...',
}
const escapes: { readonly [letter: string]: string } = { n: '\n', t: '\t', '\\': '\\', '0': '' }

export function* paste(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const delimiters = [...(options.value('d') ?? '\t').matchAll(/\\(.)|./gsu)].map(
    ([one, letter]) => (letter === undefined ? bytesOf(one) : (escapes[letter] ?? letter)),
  )
  const delimiterAt = (i: number) =>
    delimiters.length > 0 ? (delimiters[i % delimiters.length] as string) : ''
  const files: LineReader[] = []
  const input = new LineReader(process, process.input)
  for (const name of options.operands.length > 0 ? options.operands : ['-']) {
    // All `-` operands share one reader, so they take lines from standard input in turn.
    const opened = name === '-' ? process.input : yield* openInput(process, name)
    if (!opened) return 1
    files.push(name === '-' ? input : new LineReader(process, opened))
  }
  if (options.has('s')) {
    for (const lines of files) {
      let count = 0
      for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
        yield* process.write((count > 0 ? delimiterAt(count - 1) : '') + line)
        count++
      }
      yield* process.write('\n')
    }
    return 0
  }
  for (;;) {
    let row = ''
    let isEnd = true
    for (const [i, lines] of files.entries()) {
      const line = yield* lines.next()
      if (line !== undefined) isEnd = false
      row += (i > 0 ? delimiterAt(i - 1) : '') + (line ?? '')
    }
    if (isEnd) return 0
    yield* process.write(`${row}\n`)
  }
}
