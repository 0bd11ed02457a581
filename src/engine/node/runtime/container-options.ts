// The configuration and the machine services with which a container is created.

import type { ProcessEnv } from '../../sim/process'
import type { FileSystem } from '../../userland/files/file-system'
import type { Directory } from '../../userland/files/node'
import type { Image } from '../../userland/images/image'
import type { ListedProcess } from '../../userland/shell/listed-process'
import type { Computer, Program } from '../../userland/shell/process'
import type { PidNamespace, PidsCgroup } from '../../userland/shell/process-table'
import type { ProcessProgramFactory, ProcessService } from './component'
import type { ContainerLogs } from './container-logs'
import type { ContainerConfig, SandboxStatus } from './cri'
import type { CallLog } from './network/call-log'
import type { PodNetworkPlugin } from './network/pod-network'
import type { Sockets } from './network/sockets'
import type { PodProgram } from './pod-program'
import type { ContainerCpu } from './resources/container-cpu'
import type { MachineMemory } from './resources/machine-memory'
import type { SandboxFiles } from './sandbox-files'
import type { StartupProfiles } from './startup-profiles'
import type { Userland } from './userland'

/** Lists the processes of a machine other than those of `viewer`. */
export type SystemProcesses = (
  viewer: Computer,
  env: ProcessEnv,
  wakesContainers: boolean,
) => readonly ListedProcess[]

/** The services that all containers of a machine share. */
export interface ContainerHost {
  readonly env: Pick<
    ProcessEnv,
    'clock' | 'random' | 'spawn' | 'note' | 'reportProgramError' | 'load'
  >
  /** The environment in which native programs start as simulation kernel processes. */
  readonly machine: ProcessEnv
  readonly network: Pick<PodNetworkPlugin, 'request' | 'otherFamily'>
  readonly machineFiles: () => FileSystem
  /** Returns one of the machine's administration programs. Undefined if it has no such program. */
  readonly machineProgram: (name: string) => Program | undefined
  readonly systemProcesses: SystemProcesses | undefined
  readonly userland: () => Userland
  readonly logs: Pick<ContainerLogs, 'write' | 'batch' | 'isFollowed'>
  readonly startupProfiles: StartupProfiles
  readonly memory: MachineMemory
}

/**
 * The native programs of an image: those that run as simulation kernel processes, such as
 * kube-apiserver or CoreDNS.
 */
export interface NativePrograms {
  readonly processProgram: ProcessProgramFactory | undefined
  readonly processService: ProcessService | undefined
  readonly podProgram: PodProgram | undefined
}

export interface ContainerOptions {
  readonly host: ContainerHost
  readonly id: string
  /** The PID of the container's init process in the machine's PID namespace. */
  readonly machinePid: number
  readonly config: ContainerConfig
  readonly image: Image
  readonly imageFiles: (name: string) => Directory | undefined
  /** The image's native programs. Undefined for nearly all images, which have none. */
  readonly native: NativePrograms | undefined
  readonly sandbox: SandboxStatus
  readonly sandboxFiles: SandboxFiles
  readonly sockets: Sockets
  readonly callLogs?: Map<string, CallLog> | undefined
  readonly cpu: ContainerCpu
  /** Returns the PID namespace that the container joins. Undefined if it has its own. */
  readonly pidNamespace: (() => PidNamespace) | undefined
  readonly pidsCgroup: PidsCgroup | undefined
}
