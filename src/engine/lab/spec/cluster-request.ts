import type { Micros } from '../../sim/time'
import type { ClusterSpec } from './spec'

/** The cluster that `minikube start` or `kind create cluster` needs instead of the running one. */
export interface ClusterRequest {
  readonly at: Micros
  readonly spec: ClusterSpec
  /**
   * The line to type in the new run, after the commands of `CarryOver`. It returns to the working
   * directory and repeats the command, which then adds its labels, port mappings and add-ons.
   */
  readonly line: string
}
