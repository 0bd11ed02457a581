import type { Container, VolumeMount } from '../../../api/generated/core-v1'
import type { FileSystem } from '../../../userland/files/file-system'
import { root } from '../../../userland/files/user'
import type { ConfigVolumeFiles } from '../../runtime/cri'
import { expandEnvReferences } from '../containers/container-config'
import type { EnvVariables } from '../containers/service-environment'

/**
 * Returns the container with each `subPathExpr` expanded into a `subPath`, or the error message for
 * an invalid path.
 */
export function expandSubPaths(container: Container, env: EnvVariables): Container | string {
  if (!container.volumeMounts?.some(({ subPath, subPathExpr }) => subPath || subPathExpr)) {
    return container
  }
  const volumeMounts: VolumeMount[] = []
  for (const mount of container.volumeMounts) {
    const { subPathExpr = '' } = mount
    for (const [match, name] of subPathExpr.matchAll(/\$\$|\$\(([^)]*)\)/g)) {
      if (match !== '$$' && !Object.hasOwn(env, name ?? '')) return `missing value for "${name}"`
    }
    const subPath = subPathExpr === '' ? mount.subPath : expandEnvReferences(subPathExpr, env)
    if (subPath?.startsWith('/')) return `error SubPath \`${subPath}\` must not be an absolute path`
    if (subPath?.split('/').includes('..')) {
      return `unable to provision SubPath \`${subPath}\`: must not contain '..'`
    }
    volumeMounts.push({ ...mount, subPath })
  }
  return { ...container, volumeMounts }
}

/**
 * Creates a missing subPath with the mode of the volume's root. Returns the start of the error
 * message if that fails, or if a symlink leads out of the volume. The kubelet's `SafeMakeDir` and
 * `PrepareSafeSubpath`.
 */
export function prepareSubPath(
  machine: FileSystem,
  volume: string,
  subPath: string,
): string | undefined {
  const files = machine.for(root)
  const top = files.find(volume || '/')
  if (!top.ok || !top.value.node) return undefined
  const existed = files.exists(`${volume}/${subPath}`)
  const isInVolume = (path: string) => {
    const target = files.realPath(path)
    return target.ok && `${target.value}/`.startsWith(`${top.value.path}/`)
  }
  if (existed) return isInVolume(`${volume}/${subPath}`) ? undefined : 'failed to prepare subPath'
  let path = volume
  for (const name of subPath.split('/')) {
    path += `/${name}`
    if (!files.stat(path, false).ok) files.makeDirectory(path, top.value.node.mode)
    if (!isInVolume(path)) return 'failed to create subPath directory'
  }
  return undefined
}

/** Returns a config volume with a directory for the subPath, unless the volume has that name. */
export function withSubPathDirectory(
  volume: ConfigVolumeFiles,
  subPath: string,
): ConfigVolumeFiles {
  const segments = subPath.split('/').filter((segment) => segment !== '' && segment !== '.')
  const [first] = segments
  // Names that start with two dots belong to the volume's own layout, as `..data` does.
  if (first === undefined || first.startsWith('..')) return volume
  const { files, directories = [] } = volume
  const path = segments.join('/')
  const hasFile = Object.keys(files).some((file) => file.split('/')[0] === first)
  if (hasFile || directories.includes(path)) return volume
  return { ...volume, directories: [...directories, path] }
}
