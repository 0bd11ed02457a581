// `mount` and `umount`, in the variants of busybox and util-linux. Only bind mounts, tmpfs and NFS
// can be mounted.
import type { Task } from '../../../../sim/task'
import { FileTree } from '../../../files/tree'
import { mountNfs } from '../../../net/nfs'
import { hardwareOf } from '../../hardware'
import { kindOfMount, mountLines } from '../../mount-lines'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'o:t:rwalnfvBs',
  long: { bind: 'B' },
  ignored: 'a l f v',
  redundant: 'w n s',
  operandsMax: 2,
  usage: '[OPTIONS] [-o OPT] DEVICE NODE',
}

/** The bit of CAP_SYS_ADMIN, which containers do not have by default. */
const capSysAdmin = 2 ** 21

export function canMount({ computer, files }: Process): boolean {
  const { capabilities = 0 } = hardwareOf(computer)
  return files.user.uid === 0 && Math.floor(capabilities / capSysAdmin) % 2 === 1
}

export function* mount(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { computer, files, style } = process
  const [source, at] = options.operands
  if (source === undefined || at === undefined) {
    const type = options.value('t')
    const mounts = computer.files.mounts.filter((mount) => !type || kindOfMount(mount) === type)
    const lines = mountLines(mounts).replace(
      /^(\S+) (\S+) (\S+) (\S+) 0 0$/gm,
      '$1 on $2 type $3 ($4)',
    )
    yield* process.print(lines)
    return 0
  }
  const isGnu = style === 'gnu'
  if (!canMount(process)) {
    const hint = '\n       dmesg(1) may have more information after failed mount system call.'
    yield* process.reportError(
      isGnu ? `${at}: permission denied.${hint}` : 'permission denied (are you root?)',
    )
    return isGnu ? 32 : 1
  }
  const resolved = files.find(at)
  if (!resolved.ok || !resolved.value.node) {
    const reason = 'No such file or directory'
    const text = `mounting ${source} on ${at} failed: ${reason}`
    yield* process.reportError(isGnu ? `${at}: mount point does not exist.` : text)
    return isGnu ? 32 : 255
  }
  const readOnly = options.has('r') || /(^|,)ro(,|$)/.test(options.value('o') ?? '')
  const isBind = options.has('B') || /(^|,)r?bind(,|$)/.test(options.value('o') ?? '')
  const from = isBind ? files.find(source) : undefined
  if (from && !(from.ok && from.value.node)) {
    yield* process.reportError(
      isGnu
        ? `${at}: special device ${source} does not exist.`
        : `mounting ${source} on ${at} failed: No such file or directory`,
    )
    return isGnu ? 32 : 255
  }
  const to = { at: resolved.value.path, readOnly }
  if (from?.ok) {
    const { mount: sourceMount, segments } = from.value
    computer.files.mount({
      ...sourceMount,
      ...to,
      tree: sourceMount.tree,
      part: segments,
      source: sourceMount.source ?? 'overlay',
    })
    return 0
  }
  const type = options.value('t') ?? (source.includes(':/') ? 'nfs' : 'ext4')
  if (type.startsWith('nfs')) return yield* mountExport(process, source, to)
  if (type !== 'tmpfs') {
    const text = `mounting ${source} on ${at} failed: No such device`
    yield* process.reportError(isGnu ? `${at}: special device ${source} does not exist.` : text)
    return isGnu ? 32 : 255
  }
  computer.files.mount({ ...to, tree: new FileTree(), source: 'tmpfs' })
  return 0
}

/** Mounts an NFS export, which `source` names as `SERVER:PATH`. */
function* mountExport(
  { computer, errors }: Process,
  source: string,
  to: { readonly at: string; readonly readOnly: boolean },
): Task<number> {
  const colon = source.indexOf(':/')
  const client = {
    network: computer.network,
    now: () => computer.now(),
    sleep: (delay: number) => computer.sleep(delay),
  }
  const mounted =
    colon > 0
      ? yield* mountNfs(client, source.slice(0, colon), source.slice(colon + 1))
      : "mount.nfs: remote share not in 'host:dir' format"
  if (typeof mounted === 'string') {
    yield* errors.write(`${mounted}\n`)
    return 32
  }
  computer.files.mount({ ...mounted, ...to, readOnly: to.readOnly || mounted.readOnly === true })
  return 0
}

const umountRules: OptionRules = {
  short: 'rlfdat:nv',
  ignored: 'a v',
  redundant: 'l f d n',
  usage: '[-rlfda] [-t FSTYPE] FILESYSTEM|DIRECTORY',
}

export function* umount(process: Process): Task<number> {
  const options = yield* parseOptions(process, umountRules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  let code = 0
  for (const path of options.operands) {
    const resolved = process.files.find(path)
    const isMountPoint =
      resolved.ok && resolved.value.path !== '' && resolved.value.mount.at === resolved.value.path
    let reason: string | undefined
    if (!isMountPoint) reason = isGnu ? 'not mounted.' : 'Invalid argument'
    else if (!canMount(process))
      reason = isGnu ? 'must be superuser to unmount.' : 'Operation not permitted'
    else process.computer.files.unmount(resolved.value.path)
    if (reason === undefined) continue
    yield* process.reportError(isGnu ? `${path}: ${reason}` : `can't unmount ${path}: ${reason}`)
    code = isGnu ? 32 : 1
  }
  return code
}
