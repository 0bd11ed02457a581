// The `/proc/sys` tree, which `sysctl` reads and writes.
import { treeOf } from '../files/build'
import { done, fail } from '../files/errno'
import { type Directory, newLiveDirectory, newLiveFile, type RegularFile } from '../files/node'
import { defaultSysctls, parseSysctl, sysctlPath } from '../linux/sysctls'
import { hardwareOf, kernelBuild, kernelOf } from './hardware'
import { liveTree } from './kernel-files'
import type { Computer } from './process'

export function sysctlFiles(computer: Computer): Directory {
  const readOnly = liveTree({
    'kernel/hostname': () => computer.hostname,
    'kernel/osrelease': () => hardwareOf(computer).kernel,
    'kernel/ostype': () => 'Linux',
    'kernel/version': () => kernelBuild,
    'kernel/random/uuid': () => randomUuid(computer),
  })
  return newLiveDirectory(() => {
    const fromPod = Object.keys(hardwareOf(computer).settings ?? {}).map(sysctlPath)
    const known = [...defaultSysctls.keys()].filter(
      (path) => kernelOf(computer).sysctl(path) !== undefined,
    )
    const files = [...known, ...fromPod].map((path) => [path, sysctlFile(computer, path)])
    return asLive(treeOf(Object.fromEntries(files), readOnly)).entries
  })
}

/** Marks a tree's directories as live, so that no file can be created in them. */
function asLive({ entries }: Directory): Directory {
  const children = [...entries].map(
    ([name, node]) => [name, node.type === 'folder' ? asLive(node) : node] as const,
  )
  return newLiveDirectory(() => new Map(children))
}

function sysctlFile(computer: Computer, path: string): RegularFile {
  const namespaced = computer.namespacedSysctls?.(path)
  const read = () => namespaced?.get(path) ?? kernelOf(computer).sysctl(path) ?? ''
  const store = (text: string) => {
    if (!namespaced && hardwareOf(computer).firstHostId) return fail('EACCES')
    const value = parseSysctl(text, read())
    if (value === undefined) return fail('EINVAL')
    if (namespaced) namespaced.set(path, value)
    else kernelOf(computer).setSysctl(path, value)
    return done
  }
  const file = newLiveFile(() => `${read()}\n`, { mode: 0o644 })
  return Object.assign(file, { store })
}

export function randomUuid(computer: Computer): string {
  const digits = Array.from({ length: 30 }, () => computer.random(16).toString(16)).join('')
  const [, a, b, c, d, e] = /^(.{8})(.{4})(.{3})(.{3})(.{12})$/.exec(digits) ?? []
  return `${a}-${b}-4${c}-${(8 + computer.random(4)).toString(16)}${d}-${e}`
}
