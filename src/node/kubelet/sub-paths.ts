import type { Container, VolumeMount } from '../../api/generated/core-v1'
import { expandEnvReferences } from './container-config'
import type { Environment } from './service-environment'

/**
 * Returns the container with each `subPathExpr` expanded into a `subPath`, or the error message for
 * an invalid path.
 */
export function expandSubPaths(container: Container, env: Environment): Container | string {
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
