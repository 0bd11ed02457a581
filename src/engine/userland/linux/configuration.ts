// The files that configure the kernel at boot: modules-load.d(5), sysctl.d(5) and fstab(5).
import { textOf } from '../../std/bytes'
import type { FileList } from '../files/build'
import type { UserFiles } from '../files/file-system'
import { newDirectory } from '../files/node'
import type { LinuxKernel } from './kernel'
import { moduleName, nodeModules } from './modules'
import { parseSysctl, sysctlPath } from './sysctls'

/** The installed files. A new `LinuxKernel` has the settings that they give. */
export const kernelConfigurationFiles = (): FileList => ({
  'etc/fstab': '/dev/sda1 / ext4 errors=remount-ro 0 1\n',
  'etc/modprobe.d': newDirectory(),
  'etc/modules-load.d/k8s.conf': `${nodeModules.join('\n')}\n`,
  'etc/sysctl.d/k8s.conf': 'net.ipv4.ip_forward = 1\n',
  'etc/sysctl.d/k8s-ipv6.conf': 'net.ipv6.conf.all.forwarding = 1\n',
  'usr/lib/modules': newDirectory(),
})

/** Returns a file's lines without comments and blank lines. Empty if it can't be read. */
export function settingLines(files: UserFiles, path: string): string[] {
  const read = files.read(path)
  const lines = read.ok ? textOf(read.value).split('\n') : []
  return lines.map((line) => line.trim()).filter((line) => /^[^#;]/.test(line))
}

/** Lists the files of a directory such as `sysctl.d`. A file in `/etc` overrides others of its name. */
export function dropInPaths(files: UserFiles, directory: string): string[] {
  const paths = new Map<string, string>()
  for (const parent of ['/usr/lib', '/run', '/etc']) {
    const names = files.list(`${parent}/${directory}`)
    for (const name of names.ok ? names.value : []) {
      if (name.endsWith('.conf')) paths.set(name, `${parent}/${directory}/${name}`)
    }
  }
  return [...paths.keys()].sort().map((name) => paths.get(name) as string)
}

const dropInLines = (files: UserFiles, directory: string): string[] =>
  dropInPaths(files, directory).flatMap((path) => settingLines(files, path))

/** Returns the arguments of a modprobe.d(5) command for a module. Undefined if there is none. */
export function modprobeSetting(files: UserFiles, command: string, module: string) {
  const lines = dropInLines(files, 'modprobe.d').map((line) => line.split(/\s+/))
  return lines
    .find(([word, name = '']) => word === command && moduleName(name) === module)
    ?.slice(2)
}

/** Parses `name` or `name = value`. A leading `-` means that a failure is ignored. */
export function parseAssignment(line: string) {
  const [name = '', ...rest] = line.split('=')
  const value = rest.length > 0 ? rest.join('=').trim() : undefined
  return { path: sysctlPath(name.replace(/^-/, '').trim()), value, isOptional: name[0] === '-' }
}

/** Returns the swap files that `/etc/fstab` activates. */
export function fstabSwapPaths(files: UserFiles): string[] {
  return settingLines(files, '/etc/fstab').flatMap((line) => {
    const [path = '', , type, options = ''] = line.split(/\s+/)
    return type === 'swap' && !options.split(',').includes('noauto') ? path : []
  })
}

function* loadModules(kernel: LinuxKernel, files: UserFiles): Generator<string> {
  const modules = [...dropInLines(files, 'modules-load.d'), ...settingLines(files, '/etc/modules')]
  for (const name of modules.map(moduleName)) {
    if (['blacklist', 'install'].some((command) => modprobeSetting(files, command, name))) continue
    if (!kernel.loadModule(name)) yield `Failed to find module '${name}'`
  }
}

function* applySysctls(kernel: LinuxKernel, files: UserFiles): Generator<string> {
  for (const { path, value = '' } of dropInLines(files, 'sysctl.d').map(parseAssignment)) {
    const current = kernel.sysctl(path)
    const parsed = current && parseSysctl(value, current)
    if (parsed) kernel.setSysctl(path, parsed)
    else yield `Couldn't write '${value}' to '${path}', ignoring`
  }
}

/** The one-shot units that configure the kernel, in boot order. Each yields its errors. */
export const kernelUnits: ReadonlyMap<string, typeof loadModules> = new Map([
  ['systemd-modules-load', loadModules],
  ['systemd-sysctl', applySysctls],
])

/** Does the work of `kernelUnits` and `swap.target`. Yields errors. */
export function* configureKernel(kernel: LinuxKernel, files: UserFiles): Generator<string> {
  kernel.reset()
  for (const run of kernelUnits.values()) yield* run(kernel, files)
  for (const path of fstabSwapPaths(files)) {
    if (!kernel.swap.enable(files, path).ok) yield `Failed to activate swap ${path}.`
  }
}
