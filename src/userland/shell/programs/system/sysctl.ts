// `sysctl`, in the variants of busybox and procps.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'neqwpaA',
  gnu: {
    short: 'Nbr:',
    long: { all: 'a', values: 'n', ignore: 'e', quiet: 'q', write: 'w', load: 'p', system: '' },
  },
  usage: '[-enq] { -a | -p [FILE]... | [-w] [KEY[=VALUE]]... }',
}
const settings = '/proc/sys'

export function* sysctl(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, style } = process
  const isGnu = style === 'gnu'
  let operands: readonly string[] = options.operands
  if (options.has('a') || options.has('A')) operands = namesIn(process, settings)
  if (options.has('p')) {
    const content = files.read(operands[0] ?? '/etc/sysctl.conf')
    const lines = content.ok ? content.value.split('\n') : []
    operands = lines
      .filter((line) => /^[^#;].*=/.test(line))
      .map((line) => line.replace(/\s*=\s*/, '='))
  }
  if (operands.length === 0 && !options.has('p')) return yield* reportUsageError(process, rules)
  let code = 0
  for (const operand of operands) {
    const [name = '', ...value] = operand.split('=')
    const path = name.includes('/') ? name : name.replaceAll('.', '/')
    const key = path.replaceAll('/', '.')
    const full = `${settings}/${path}`
    const before = files.read(full)
    if (!before.ok) {
      const gnu = `cannot stat ${full}: No such file or directory`
      if (!options.has('e'))
        yield* process.reportError(isGnu ? gnu : `error: '${path}' is an unknown key`)
      code = options.has('e') && isGnu ? code : 1
      continue
    }
    if (value.length > 0) {
      const written = files.write(full, `${value.join('=')}\n`)
      if (!written.ok) {
        const why = errorText(written.error)
        const gnu = `setting key "${key}": ${why}`
        yield* process.reportError(isGnu ? gnu : `error setting key '${path}': ${why}`)
        code = 1
        continue
      }
    }
    const now = files.read(full)
    const text = (now.ok ? now.value : '').trimEnd()
    const isShown = !(options.has('q') && value.length > 0)
    if (isShown) yield* process.print(options.has('n') ? `${text}\n` : `${key} = ${text}\n`)
  }
  return code
}

/**
 * Lists all kernel parameters under a directory, as paths relative to `/proc/sys`, such as
 * `vm/swappiness`.
 */
function namesIn({ files }: Process, folder: string): readonly string[] {
  const names = files.list(folder)
  return (names.ok ? names.value : []).flatMap((name) => {
    const path = `${folder}/${name}`
    const found = files.stat(path)
    if (found.ok && found.value.type === 'folder') return namesIn({ files } as Process, path)
    return path.slice(settings.length + 1)
  })
}
