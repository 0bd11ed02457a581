// What the `minikube` program needs from the cluster.

import type { ResourceRef } from '../../../api/object'
import type { Task } from '../../../sim/task'
import type { Flags } from '../../../std/pflag/flags'
import type { Process } from '../../../userland/shell/process'
import type { Server } from '../../kubectl/environment'

/** A machine that runs a kubelet or is meant to. */
export interface NodeMachine {
  readonly name: string
  readonly ip: string
  readonly isMaster: boolean
  readonly isOn: boolean
  isRunning(process: string): boolean
}

export type Manifests = readonly (readonly [ResourceRef, object])[]

export interface AddOn {
  /** The objects of the add-on, in creation order. */
  readonly manifests: Manifests
  /** The objects that `enable` creates only when the add-on's Deployment has a ready pod. */
  readonly whenReady?: Manifests
  /** A line that `enable` prints at the end. */
  readonly note?: string
}

export interface MinikubeHost {
  /** The API server, with the administrator's rights whatever the user's current context is. */
  readonly server: Server
  /** Whether a cloud provider or MetalLB gives addresses to Services of type LoadBalancer. */
  readonly hasLoadBalancers: boolean
  /** Does what `xdg-open URL` does. */
  openPage(process: Process, url: string): Task<number>
  /** Returns the masters that are Nodes, and then the workers. */
  nodes(): readonly NodeMachine[]
  /** Returns each add-on by minikube's name, or the reason why this cluster can't have it. */
  addOns(nodeIp: string | undefined): { readonly [name: string]: AddOn | string }
}

/** One run of a subcommand. */
export interface MinikubeCall {
  readonly host: MinikubeHost
  readonly process: Process
  readonly flags: Flags
}

/**
 * Returns the machine that stands for minikube's only node: the first worker that is on, or else
 * the first such master. Undefined if all are off.
 */
export function primaryNode(host: MinikubeHost): NodeMachine | undefined {
  const running = host.nodes().filter(({ isOn }) => isOn)
  return running.find(({ isMaster }) => !isMaster) ?? running[0]
}
