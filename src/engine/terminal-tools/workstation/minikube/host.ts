// What the `minikube` program needs from the cluster.

import type { ResourceRef } from '../../../api/object'
import type { Task } from '../../../sim/task'
import type { LocalPorts } from '../../../userland/net/local-ports'
import type { Process } from '../../../userland/shell/process'
import type { InstallerCall, InstallerHost, NodeMachine } from '../installer/host'

export type AddonObjects = readonly (readonly [ResourceRef, object])[]

export interface AddOn {
  /** The objects of the add-on, in creation order. */
  readonly manifests: AddonObjects
  /** The objects that `enable` creates only when the add-on's Deployment has a ready pod. */
  readonly whenReady?: AddonObjects
  /** A line that `enable` prints at the end. */
  readonly note?: string
}

export interface MinikubeHost extends InstallerHost {
  readonly localPorts: LocalPorts
  /** Does what `xdg-open URL` does. */
  openPage(process: Process, url: string): Task<number>
  /** Returns each add-on by minikube's name, or the reason why this cluster can't have it. */
  addOns(nodeIp: string | undefined): { readonly [name: string]: AddOn | string }
}

export interface MinikubeCall extends InstallerCall<MinikubeHost> {
  readonly profile: string
}

/** Whether the cluster has the preset `minikube`. Most commands also work in other clusters. */
export const isMinikube = ({ spec }: MinikubeHost): boolean => spec.installer === 'minikube'

/**
 * Returns minikube's first node that is on. In other clusters, the first such worker stands for it
 * if there is one. Undefined if all are off.
 */
export function primaryNode(host: MinikubeHost): NodeMachine | undefined {
  const running = host.nodes().filter(({ isOn }) => isOn)
  return running.find(({ isMaster }) => !isMaster && !isMinikube(host)) ?? running[0]
}
