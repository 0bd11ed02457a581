// The directories that the kubelet keeps for mounted volumes. A restarted kubelet reconstructs its
// state from them, like upstream's `reconstructVolumes`.

import { bytesToHex } from '../../../api/pki/asn1'
import { sha256Of } from '../../../api/pki/signature'
import type { CsiVolumeId } from '../../../api/storage/attachments'
import type { ProcessEnv } from '../../../sim/process'
import { bytesOf, textOf } from '../../../std/bytes'
import type { UserFiles } from '../../../userland/files/file-system'
import { machineFiles } from '../../../userland/files/machine-files'
import { makePath } from '../../../userland/files/make-path'
import { root } from '../../../userland/files/user'
import { podsDirectory, volumePluginsDirectory } from '../volumes/kubelet-directories'

export const csiDirectory = `${volumePluginsDirectory}/csi`
const dataFile = 'vol_data.json'

export const rootFiles = (env: ProcessEnv): UserFiles => machineFiles(env).for(root)

/** Returns the directory that holds a pod's volumes of one plugin. */
export function pluginDirectory(podUid: string, plugin: string): string {
  return `${podsDirectory}/${podUid}/volumes/${plugin}`
}

/** Returns the directory below which a CSI volume is staged. */
export function deviceDirectory({ driver, volumeHandle }: CsiVolumeId): string {
  return `${csiDirectory}/${driver}/${bytesToHex(sha256Of(bytesOf(volumeHandle)))}`
}

/** Returns the paths of a directory's entries, or none if the directory is missing. */
export function childPaths(env: ProcessEnv, directory: string): readonly string[] {
  const names = rootFiles(env).list(directory)
  return names.ok ? names.value.map((name) => `${directory}/${name}`) : []
}

/** Returns the UIDs of the pods that have a directory on the node. */
export function podUidsOnDisk(env: ProcessEnv): readonly string[] {
  const names = rootFiles(env).list(podsDirectory)
  return names.ok ? names.value : []
}

/** Records which CSI volume is mounted below a directory, so that it can be unmounted later. */
export function saveVolumeData(env: ProcessEnv, directory: string, id: CsiVolumeId): void {
  const files = rootFiles(env)
  makePath(files, directory)
  const data = JSON.stringify({ driverName: id.driver, volumeHandle: id.volumeHandle })
  files.write(`${directory}/${dataFile}`, bytesOf(`${data}\n`))
}

/** Undefined if the directory has no data file, or if a user has damaged it. */
export function loadVolumeData(env: ProcessEnv, directory: string): CsiVolumeId | undefined {
  const content = rootFiles(env).read(`${directory}/${dataFile}`)
  if (!content.ok) return undefined
  try {
    const { driverName: driver, volumeHandle } = JSON.parse(textOf(content.value))
    const isValid = typeof driver === 'string' && typeof volumeHandle === 'string'
    return isValid ? { driver, volumeHandle } : undefined
  } catch {
    return undefined
  }
}

/** Removes a CSI volume's directory with its data file and its unused mount point. */
export function removeVolumeData(env: ProcessEnv, directory: string): void {
  const files = rootFiles(env)
  for (const path of [...childPaths(env, directory), directory]) files.remove(path)
}
