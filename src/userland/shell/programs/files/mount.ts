// `mount` and `umount`, in the variants of busybox and util-linux. Only bind mounts and tmpfs can
// be mounted.
import type { Task } from '../../../../sim/task'
import { FileTree } from '../../../files/tree'
import { hardwareOf } from '../../hardware'
import { kindOfMount, mountLines } from '../../mount-lines'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'o:t:rwalnfvBs',
  long: { bind: 'B' },
  usage: '[OPTIONS] [-o OPT] DEVICE NODE',
}

/** The bit of CAP_SYS_ADMIN, which containers do not have by default. */
const administrates = 2 ** 21

function mayMount({ computer, files }: Process): boolean {
  const { capabilities = 0 } = hardwareOf(computer)
  return files.user.uid === 0 && Math.floor(capabilities / administrates) % 2 === 1
}

export function* mount(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { computer, files, style } = process
  const [source, at] = options.operands
  if (source === undefined || at === undefined) {
    const kind = options.value('t')
    const mounts = computer.files.mounts.filter((one) => !kind || kindOfMount(one) === kind)
    const lines = mountLines(mounts).replace(
      /^(\S+) (\S+) (\S+) (\S+) 0 0$/gm,
      '$1 on $2 type $3 ($4)',
    )
    yield* process.print(lines)
    return 0
  }
  const isGnu = style === 'gnu'
  if (!mayMount(process)) {
    const hint = '\n       dmesg(1) may have more information after failed mount system call.'
    yield* process.reportError(
      isGnu ? `${at}: permission denied.${hint}` : 'permission denied (are you root?)',
    )
    return isGnu ? 32 : 1
  }
  const place = files.find(at)
  if (!place.ok || !place.value.node) {
    const why = 'No such file or directory'
    const text = `mounting ${source} on ${at} failed: ${why}`
    yield* process.reportError(isGnu ? `${at}: mount point does not exist.` : text)
    return isGnu ? 32 : 255
  }
  const readOnly = options.has('r') || /(^|,)ro(,|$)/.test(options.value('o') ?? '')
  const isBound = options.has('B') || /(^|,)r?bind(,|$)/.test(options.value('o') ?? '')
  const from = isBound ? files.find(source) : undefined
  if (from && !(from.ok && from.value.node)) {
    yield* process.reportError(
      isGnu
        ? `${at}: special device ${source} does not exist.`
        : `mounting ${source} on ${at} failed: No such file or directory`,
    )
    return isGnu ? 32 : 255
  }
  const to = { at: place.value.path, readOnly }
  if (from?.ok) {
    const { mount: same, segments } = from.value
    computer.files.mount({
      ...to,
      tree: same.tree,
      part: segments,
      source: same.source ?? 'overlay',
    })
    return 0
  }
  const kind = options.value('t') ?? 'ext4'
  if (kind !== 'tmpfs') {
    const text = `mounting ${source} on ${at} failed: No such device`
    yield* process.reportError(isGnu ? `${at}: special device ${source} does not exist.` : text)
    return isGnu ? 32 : 255
  }
  computer.files.mount({ ...to, tree: new FileTree(), source: 'tmpfs' })
  return 0
}

const umountRules: OptionRules = {
  short: 'rlfdat:nv',
  usage: '[-rlfda] [-t FSTYPE] FILESYSTEM|DIRECTORY',
}

export function* umount(process: Process): Task<number> {
  const options = yield* parseOptions(process, umountRules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  let code = 0
  for (const path of options.operands) {
    const place = process.files.find(path)
    const isThere = place.ok && place.value.path !== '' && place.value.mount.at === place.value.path
    let why: string | undefined
    if (!isThere) why = isGnu ? 'not mounted.' : 'Invalid argument'
    else if (!mayMount(process))
      why = isGnu ? 'must be superuser to unmount.' : 'Operation not permitted'
    else process.computer.files.unmount(place.value.path)
    if (why === undefined) continue
    yield* process.reportError(isGnu ? `${path}: ${why}` : `can't unmount ${path}: ${why}`)
    code = isGnu ? 32 : 1
  }
  return code
}
