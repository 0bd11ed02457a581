// Finds the files of a container's image that its volumes cover. It wakes no container.

import type { HiddenFile } from '../../explain/diagnosis/facts'
import { imageFileSystem } from '../../node/runtime/launch'
import type { Machine } from '../../sim/machine'
import { machineFilesIfCreated } from '../../userland/files/machine-files'
import type { FileNode } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import { defaultPath } from '../../userland/shell/execute'
import { runtimeOf } from './inspection'

export function hiddenFiles(
  machine: Machine | undefined,
  { podUid = '', container, name }: { podUid?: string; container: string; name: string },
): readonly HiddenFile[] | undefined {
  const runtime = machine && runtimeOf(machine)
  const runs = runtime?.pod(podUid).containers
  const config = runs?.findLast((one) => one.config.name === container)?.config
  const image = config && runtime?.imageStore().manifest(config.image)?.image
  if (!machine || !image) return undefined
  const files = imageFileSystem(image).for(root, config.workingDir ?? image.workingDir ?? '/')
  const machineFiles = machineFilesIfCreated(machine.host(machine.bootOwner))?.for(root)
  const mounts = config.mounts?.toSorted((a, b) => b.path.length - a.path.length)
  const hiddenAt = (path: string, node: FileNode | undefined): readonly HiddenFile[] => {
    if (node?.type === 'folder')
      return [...node.entries].flatMap(([entry, child]) => hiddenAt(`${path}/${entry}`, child))
    const mount = mounts?.find((one) => `${path}/`.startsWith(`${one.path}/`))
    if (node?.type !== 'file' || !mount || mount.path === path) return []
    const rest = path.slice(mount.path.length + 1)
    const isReplaced = mount.configVolume
      ? Object.hasOwn(mount.configVolume.files, mount.subPath ? `${mount.subPath}/${rest}` : rest)
      : mount.hostPath && machineFiles?.exists(`${mount.hostPath}/${rest}`)
    return isReplaced ? [] : [{ path, content: node.content }]
  }
  const searchPath = config.env.PATH ?? image.variables?.PATH ?? defaultPath
  const directories = name.includes('/') ? [] : searchPath.split(':')
  return [...directories.map((one) => `${one}/${name}`), name].flatMap((candidate) => {
    const found = files.find(candidate)
    return found.ok && found.value.path !== '/' ? hiddenAt(found.value.path, found.value.node) : []
  })
}
