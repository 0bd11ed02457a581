import { type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { machineFiles } from '../../userland/files/machine-files'
import type { Cri } from '../runtime/cri'
import { graceAnnotation } from './containers/container-config'
import type { PodContext } from './pod-context'
import { removePodDirectory } from './volumes/pod-directories'

const defaultGraceSeconds = 30

/**
 * Removes the containers, sandboxes and volumes of an orphaned pod: one whose object was deleted
 * while the kubelet wasn't watching.
 */
export function* cleanUpOrphan(context: PodContext, cri: Cri, uid: string): Task<void> {
  const { runtime, volumeManager, env } = context
  const { containers, sandboxes } = cri.pod(uid)
  const stops = containers
    .filter((status) => status.state === 'running')
    .map((status) => {
      const grace = Number(status.config.annotations[graceAnnotation] ?? defaultGraceSeconds)
      return cri.stopContainer(status.id, seconds(grace))
    })
  for (const stop of stops) yield* runtime.guard(stop)
  for (const sandbox of sandboxes) {
    if (sandbox.ready) yield* runtime.guard(cri.stopPodSandbox(sandbox.id))
  }
  if (runtime.cri !== cri) return
  for (const sandbox of cri.pod(uid).sandboxes) cri.removePodSandbox(sandbox.id)
  for (const status of cri.pod(uid).containers) cri.removeContainer(status.id)
  if (volumeManager.current) yield* wait(volumeManager.current.unmount(uid))
  removePodDirectory(machineFiles(env), uid)
}
