// The type check of Kubernetes' hostPath volume plugin.
import type { HostPathVolumeSource } from '../../../api/generated/core-v1'
import type { FileSystem } from '../../../userland/files/file-system'
import { makePath } from '../../../userland/files/make-path'
import { root } from '../../../userland/files/user'

const deviceTypes: { readonly [type: string]: readonly [device: boolean, what: string] } = {
  Socket: [true, 'a socket file'],
  CharDevice: [true, 'a character device'],
  BlockDevice: [true, 'a block device'],
}

/** Creates a hostPath if its type asks for that. Returns the error if it has another type. */
export function checkHostPathType(
  { path, type = '' }: HostPathVolumeSource,
  machine: FileSystem,
): string | undefined {
  const files = machine.for(root)
  // For a hostPath without a type, the runtime creates a missing directory.
  if (type === '' || type === 'DirectoryOrCreate') makePath(files, path)
  if (type === 'FileOrCreate' && !files.exists(path)) files.touch(path)
  const found = files.stat(path)
  const actualType = found.ok ? found.value.type : undefined
  if (type.startsWith('Directory'))
    return actualType === 'folder' ? undefined : `${path} is not a directory`
  if (type.startsWith('File')) return actualType === 'file' ? undefined : `${path} is not a file`
  const kind = deviceTypes[type]
  return kind && actualType !== 'device' ? `${path} is not ${kind[1]}` : undefined
}
