// The resource metrics API, metrics.k8s.io/v1beta1: the types of k8s.io/metrics. metrics-server
// serves it, so it is not among the generated types. It has the verbs get and list, but no watch.
import type { KubeObject, ResourceRef } from './object'

/**
 * Quantities: CPU as the average over the window (`1234567n`), memory as the working set
 * (`5120Ki`).
 */
export interface ResourceUsage {
  readonly cpu: string
  readonly memory: string
}

interface Measurement extends KubeObject {
  /** The end of the window, in RFC 3339 format. */
  readonly timestamp: string
  /** The time between the two samples, as a Go duration. */
  readonly window: string
}

export interface NodeMetrics extends Measurement {
  readonly usage: ResourceUsage
}

export interface PodMetrics extends Measurement {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceUsage }[]
}

const groupVersion = { group: 'metrics.k8s.io', version: 'v1beta1' }

export const NODEMETRICS: ResourceRef<NodeMetrics> = {
  ...groupVersion,
  resource: 'nodes',
  kind: 'NodeMetrics',
  namespaced: false,
}

export const PODMETRICS: ResourceRef<PodMetrics> = {
  ...groupVersion,
  resource: 'pods',
  kind: 'PodMetrics',
  namespaced: true,
}
