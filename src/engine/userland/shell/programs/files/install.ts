// `install`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { Accounts } from '../../accounts'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { FileCopier } from './copy'
import { parseMode } from './mode'
import { dirName } from './paths'
import { reportCannot } from './report-errors'
import { resolveTargets } from './targets'

const rules: OptionRules = {
  short: 'cdDpsg:m:o:t:vT',
  gnu: {
    long: {
      directory: 'd',
      mode: 'm',
      owner: 'o',
      group: 'g',
      'target-directory': 't',
      verbose: 'v',
      'preserve-timestamps': 'p',
    },
  },
  ignored: 's',
  redundant: 'c',
  usage: '[-cdDsp] [-o USER] [-g GRP] [-m MODE] [-t DIR] [SOURCE]... DEST',
}

export function* install(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files } = process
  const mode = parseMode(options.value('m') ?? '755', 0)?.(0, false)
  if (mode === undefined) {
    yield* process.reportError(`invalid mode '${options.value('m')}'`)
    return 1
  }
  const accounts = new Accounts(files)
  const owner = options.value('o')
  const group = options.value('g')
  const setAttributes = (path: string) => {
    files.changeMode(path, mode)
    const uid = owner === undefined ? undefined : (accounts.userNamed(owner)?.uid ?? Number(owner))
    const gid = group === undefined ? undefined : (accounts.groupNamed(group)?.gid ?? Number(group))
    if (uid !== undefined || gid !== undefined) files.changeOwner(path, uid, gid)
  }
  if (options.has('d')) {
    for (const path of options.operands) {
      if (!(yield* makeDirectories(process, path))) return 1
      setAttributes(path)
    }
    return 0
  }
  const targets = yield* resolveTargets(process, options)
  if (typeof targets === 'string') return yield* reportUsageError(process, rules, targets)
  if (typeof targets === 'number') return targets
  const copier = new FileCopier(process, {
    preservesAttributes: options.has('p'),
    isVerbose: options.has('v'),
  })
  let code = 0
  for (const { from, to } of targets) {
    if (options.has('D') && !(yield* makeDirectories(process, dirName(to)))) return 1
    if (yield* copier.copy(from, to)) setAttributes(to)
    else code = 1
  }
  return code
}

function* makeDirectories(process: Process, path: string): Task<boolean> {
  if (path === '.' || path === '/' || process.files.exists(path)) return true
  if (!(yield* makeDirectories(process, dirName(path)))) return false
  const created = process.files.makeDirectory(path)
  return created.ok || !(yield* reportCannot(process, 'create directory', path, created.error))
}
