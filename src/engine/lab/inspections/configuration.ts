import type { ConfigMap, Secret } from '../../api/generated/core-v1'
import type { Bytes } from '../../std/bytes'

/** Requests the variables and configuration files that a pod really has. */
export interface ConfigurationRequest {
  readonly kind: 'configuration'
  readonly namespace: string
  readonly name: string
}

export interface ConfigurationInspection {
  readonly kind: 'configuration'
  /** The latest run of each container that has started. */
  readonly containers: readonly ContainerConfiguration[]
  /** Undefined unless a running kubelet has the pod. */
  readonly kubelet?: InspectedKubelet
}

export interface ContainerConfiguration {
  readonly name: string
  /** If false, the variables and files are those that the run started with. */
  readonly isRunning: boolean
  readonly env: { readonly [name: string]: string }
  /** The mounts of config volumes, without the service account's. */
  readonly mounts: readonly ConfigMount[]
}

export interface ConfigMount {
  readonly path: string
  readonly subPath?: string
  /** All files of the volume except tokens, by their path in it. */
  readonly files: { readonly [path: string]: Bytes }
  /** The directories that were created for missing subPaths. They hide files of their names. */
  readonly directories: readonly string[]
}

export interface InspectedKubelet {
  /** When the kubelet next rewrites the pod's files. Undefined while they match its copies. */
  readonly refreshAt?: number
  /** The node's copies of the ConfigMaps and Secrets that the pod refers to. */
  readonly copies: readonly {
    readonly kind: 'ConfigMap' | 'Secret'
    readonly object: ConfigMap | Secret
    /** Whether the kubelet has stopped watching it, because it is immutable. */
    readonly isFrozen: boolean
  }[]
}
