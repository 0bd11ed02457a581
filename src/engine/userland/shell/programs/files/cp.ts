// `cp`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { FileCopier } from './copy'
import { resolveTargets } from './targets'

const rules: OptionRules = {
  short: 'arRPLHpfinlsTuvdt:',
  long: {
    archive: 'a',
    force: 'f',
    interactive: 'i',
    link: 'l',
    'no-target-directory': 'T',
    recursive: 'r',
    'symbolic-link': 's',
    update: '::',
    verbose: 'v',
    'no-clobber': 'n',
    'no-dereference': 'P',
    dereference: 'L',
    'target-directory': 't',
    parents: '',
    preserve: '::',
    'remove-destination': '',
    'no-preserve': ':',
    reflink: '::',
  },
  ignored: 'H parents no-preserve remove-destination',
  redundant: 'reflink',
  usage: '[-arPLHpfinlsTu] SOURCE DEST',
}

export function* cp(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const targets = yield* resolveTargets(process, options)
  if (typeof targets === 'string') return yield* reportUsageError(process, rules, targets)
  if (typeof targets === 'number') return targets
  const isRecursive = options.has('r') || options.has('R') || options.has('a')
  const update = options.has('update') ? (options.value('update') ?? 'older') : 'all'
  const copier = new FileCopier(process, {
    isRecursive,
    preservesSymlinks:
      options.last('P', 'L', 'd', 'a') !== 'L' &&
      (options.has('P') || options.has('d') || isRecursive),
    preservesAttributes: options.has('p') || options.has('a') || options.has('preserve'),
    isForced: options.has('f'),
    skipsExisting: options.last('n', 'i', 'f') === 'n' || update === 'none',
    onlyIfNewer: options.has('u') || update === 'older',
    isInteractive: options.last('n', 'i', 'f') === 'i',
    isVerbose: options.has('v'),
    linkType: options.has('s') ? 'link' : options.has('l') ? 'hard link' : undefined,
  })
  let code = 0
  for (const { from, to } of targets) if (!(yield* copier.copy(from, to))) code = 1
  return code
}
