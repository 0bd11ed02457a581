// The `tee` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { OpenFile } from '../../../files/open-file'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'

const rules = {
  short: 'ai',
  gnu: { short: 'p', long: { append: 'a', 'ignore-interrupts': 'i' } },
  redundant: 'p',
  usage: '[-ai] [FILE]...',
}

export function* tee(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  if (options.has('i')) process.handle('INT', 'ignore')
  const files: { readonly name: string; readonly file: OpenFile }[] = []
  let code = 0
  for (const name of options.operands) {
    const opened = process.files.open(name, options.has('a') ? 'append' : 'write')
    if (opened.ok) files.push({ name, file: opened.value })
    else {
      yield* process.reportError(`${name}: ${errorText(opened.error)}`)
      code = 1
    }
  }
  for (let chunk = yield* process.input.read(); chunk !== ''; chunk = yield* process.input.read()) {
    for (const { name, file } of files) {
      const written = file.write(chunk)
      if (written.ok) continue
      yield* process.reportError(`${name}: ${errorText(written.error)}`)
      code = 1
    }
    yield* process.write(chunk)
  }
  return code
}
