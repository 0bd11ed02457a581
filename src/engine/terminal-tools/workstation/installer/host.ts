// What `minikube` and `kind` need from the cluster.

import type { LabCommand } from '../../../lab/commands/commands'
import type { ClusterRequest } from '../../../lab/spec/cluster-request'
import type { ClusterSpec } from '../../../lab/spec/spec'
import type { Micros } from '../../../sim/time'
import type { Flags } from '../../../std/pflag/flags'
import type { Process } from '../../../userland/shell/process'
import type { ServerHandle } from '../../kubectl/environment'
import type { DockerHost } from '../docker/host'

/** A machine that runs a kubelet or is meant to. */
export interface NodeMachine {
  readonly name: string
  readonly ip: string
  readonly isMaster: boolean
  readonly isOn: boolean
  /** False while the machine boots or shuts down. */
  readonly isOff: boolean
  isRunning(process: string): boolean
}

/** What the user's commands have done to the run's only cluster. */
export interface InstallerState {
  /** False until the first `start` or `create`, although the cluster already runs. */
  isCreated?: boolean
  isDeleted?: boolean
  hasTunnel?: boolean
  /** Whether `minikube start --cni` has named a plugin that enforces NetworkPolicies. */
  hasPolicyPlugin?: boolean
  request?: ClusterRequest | undefined
}

export interface InstallerHost {
  readonly spec: ClusterSpec
  readonly docker: DockerHost
  readonly state: InstallerState
  /** The API server, with the administrator's rights whatever the user's current context is. */
  readonly server: ServerHandle
  now(): Micros
  /** Returns the administrator's kubeconfig as it was installed. */
  kubeconfig(): string
  /** Returns the masters that are Nodes, and then the workers. */
  nodes(): readonly NodeMachine[]
  /** Whether the user has changed API objects, the set of machines, or their images. */
  isUsed(): boolean
  /** Returns an error message on failure. */
  perform(command: LabCommand): string | undefined
}

/** One run of a subcommand. */
export interface InstallerCall<Host = InstallerHost> {
  readonly host: Host
  readonly process: Process
  readonly flags: Flags
}
