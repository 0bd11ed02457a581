// The runtime's records of containers and sandboxes on the machine's disk.
import type { ProcessEnv } from '../../sim/process'
import type { ContainerStatus, SandboxStatus } from './cri'

export const sandboxFiles = 'containerd/sandbox/'

export const containerFiles = 'containerd/container/'

/**
 * Reads the container records from the machine's disk, which works even while the runtime is down.
 */
export function containersOnDisk({ disk }: ProcessEnv): readonly ContainerStatus[] {
  return disk
    .list(containerFiles)
    .flatMap((file) => (disk.read(file)?.[0] as ContainerStatus | undefined) ?? [])
}

export function sandboxOnDisk({ disk }: ProcessEnv, id: string): SandboxStatus | undefined {
  return disk.read(sandboxFiles + id)?.[0] as SandboxStatus | undefined
}
