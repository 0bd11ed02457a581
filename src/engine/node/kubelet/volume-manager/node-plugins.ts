// PersistentVolumes that are directories of the node: Kubernetes' `hostpath` and `local` plugins.

import { recordComponentGap } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { machineFiles } from '../../../userland/files/machine-files'
import { bindMount, mountAt, unmount } from '../../../userland/files/mounter'
import { root } from '../../../userland/files/user'
import { checkHostPathType } from '../volumes/host-path'
import { setVolumeOwnership } from './ownership'
import {
  type SetUpResult,
  stepFailure,
  type VolumePlugin,
  type VolumeToMount,
} from './volume-plugin'

/** Returns a task that has its result at once. */
// biome-ignore lint/correctness/useYield: Plugins that never wait still return tasks.
export function* immediately<T>(result: T): Task<T> {
  return result
}

/** The `tearDown` of a plugin whose mounts need no driver. */
export function unmountDirectory(env: ProcessEnv, directory: string): Task<undefined> {
  unmount(env, directory)
  return immediately(undefined)
}

export function hostPathPlugin(env: ProcessEnv): VolumePlugin {
  const setUp = ({ spec }: VolumeToMount): SetUpResult => {
    const source = spec.persistentVolume?.spec.hostPath ?? { path: '' }
    const error = checkHostPathType(source, machineFiles(env))
    if (error) return stepFailure('SetUp', spec, `hostPath type check failed: ${error}`)
    return { ok: true, path: source.path.replace(/\/+$/, '') }
  }
  return {
    name: 'kubernetes.io~host-path',
    canSupport: ({ persistentVolume }) => persistentVolume?.spec.hostPath !== undefined,
    setUp: (volume) => immediately(setUp(volume)),
    tearDown: () => immediately(undefined),
  }
}

export function localPlugin(env: ProcessEnv): VolumePlugin {
  const name = 'kubernetes.io~local-volume'
  const setUp = ({ pod, spec, directory }: VolumeToMount): SetUpResult => {
    const machine = machineFiles(env)
    const files = machine.for(root)
    const path = spec.persistentVolume?.spec.local?.path ?? ''
    const found = files.stat(path)
    if (found.ok && found.value.type === 'device') {
      const gap = refusedGap('field', 'local.path', "a local volume on a device isn't simulated")
      return stepFailure('MountDevice', spec, recordComponentGap(env, gap))
    }
    if (!found.ok || found.value.type !== 'folder') {
      const error = found.ok
        ? 'only directory and block device are supported'
        : `path "${path}" does not exist`
      return stepFailure('NewMounter initialization', spec, error)
    }
    if (mountAt(env, directory)) return { ok: true, path: directory }
    const isShared = machine.mounts.some(({ at }) => at.endsWith(`/${name}/${spec.name}`))
    bindMount(env, path, { path: directory, readOnly: spec.readOnly })
    // The files keep the group of the first pod for as long as any pod uses them.
    if (!spec.readOnly && !isShared) setVolumeOwnership(files, directory, pod)
    return { ok: true, path: directory }
  }
  return {
    name,
    canSupport: ({ persistentVolume }) => persistentVolume?.spec.local !== undefined,
    setUp: (volume) => immediately(setUp(volume)),
    tearDown: (directory) => unmountDirectory(env, directory),
  }
}
