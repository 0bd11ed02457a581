// `install`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { Accounts } from '../../accounts'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { Copying } from './copy'
import { cannot } from './faults'
import { parseMode } from './mode'
import { folderName } from './paths'
import { targetsOf } from './targets'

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
  const finish = (path: string) => {
    files.changeMode(path, mode)
    const uid = owner === undefined ? undefined : (accounts.userNamed(owner)?.uid ?? Number(owner))
    const gid = group === undefined ? undefined : (accounts.groupNamed(group)?.gid ?? Number(group))
    if (uid !== undefined || gid !== undefined) files.changeOwner(path, uid, gid)
  }
  if (options.has('d')) {
    for (const path of options.operands) {
      if (!(yield* makeFolders(process, path))) return 1
      finish(path)
    }
    return 0
  }
  const targets = yield* targetsOf(process, options)
  if (typeof targets === 'string') return yield* reportUsageError(process, rules, targets)
  if (typeof targets === 'number') return targets
  const copying = new Copying(process, { isExact: options.has('p'), isVerbose: options.has('v') })
  let code = 0
  for (const { from, to } of targets) {
    if (options.has('D') && !(yield* makeFolders(process, folderName(to)))) return 1
    if (yield* copying.copy(from, to)) finish(to)
    else code = 1
  }
  return code
}

function* makeFolders(process: Process, path: string): Task<boolean> {
  if (path === '.' || path === '/' || process.files.exists(path)) return true
  if (!(yield* makeFolders(process, folderName(path)))) return false
  const made = process.files.makeDirectory(path)
  return made.ok || !(yield* cannot(process, 'create directory', path, made.error))
}
