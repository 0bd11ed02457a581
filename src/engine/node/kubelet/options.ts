import type { Container, Node, Pod, Taint } from '../../api/generated/core-v1'
import type { Certificate } from '../../api/pki/certificate'
import type { FileContent } from '../../api/pki/files'
import type { KubeconfigFields } from '../../api/pki/kubeconfig'
import type { ProcessEnv } from '../../sim/process'
import type { Task } from '../../sim/task'
import type { KubeletConfiguration } from './configuration'
import type { EvictionPolicy } from './eviction/thresholds'
import type { VolumeManager } from './volume-manager/volume-manager'
import type { VolumeHost } from './volume-manager/volume-plugin'

/** Returns the node's IP addresses, with the primary IP family first. */
export const nodeAddresses = ({ ip, secondIp }: KubeletOptions): readonly string[] =>
  secondIp ? [ip, secondIp] : [ip]

/** The kubelet's flags and `KubeletConfiguration`, and the properties of its machine. */
export interface KubeletOptions {
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly server: string
  /** The kubelet's release, such as `v1.36.3`. */
  readonly version: string
  readonly configuration: KubeletConfiguration
  /** The thresholds and reservations in `configuration`. */
  readonly eviction: EvictionPolicy
  /**
   * The kubelet's credentials: a client certificate, or a bootstrap token with which it requests
   * one. Undefined in a test without a CA, where the kubelet is its node without any proof.
   */
  readonly kubeconfig?: KubeconfigFields
  /** kubelet.crt as it was at the start. Undefined if it or its key was missing. */
  readonly servingFile?: FileContent | undefined
  /** The CAs of `clientCAFile`, against which the kubelet verifies its clients. */
  readonly clientRoots?: readonly Certificate[]
  readonly nodeName: string
  readonly ip: string
  /**
   * The node's address in the second IP family on a dual-stack node: the second value of
   * `--node-ip`.
   */
  readonly secondIp?: string
  /** The node's capacity, as Kubernetes quantities such as `4`, `8Gi` and `100Gi`. */
  readonly capacity: {
    readonly cpu: string
    readonly memory: string
    readonly ephemeralStorage?: string
  }
  /**
   * All resources that the Node lists, in place of the usual ones. The configuration still decides
   * the number of pods, and the allocatable CPU, memory and storage.
   */
  readonly resources?: {
    readonly [list in 'capacity' | 'allocatable']: { readonly [name: string]: string }
  }
  readonly maxPods: number
  /** The machine's swap space when the kubelet started. Undefined means none. */
  readonly swapBytes?: number
  /** Creates the volume manager, whose code the engine loads lazily. */
  readonly createVolumeManager: (host: VolumeHost) => VolumeManager
  /** Whether a container is a stand-in that makes calls. Undefined in a cluster without calls. */
  readonly isStandIn?: (pod: Pod, container: Container) => boolean
  /** The cluster's CA certificate, with which pods verify the API server. */
  readonly rootCa?: string | undefined
  readonly zone?: string
  readonly region?: string
  /**
   * The `--cloud-provider` flag. With `external`, the cloud-controller-manager sets the node's
   * zone, region and addresses.
   */
  readonly cloudProvider?: 'external' | undefined
  /** The `osImage` in the node status. Defaults to Debian. */
  readonly osImage?: string
  /** The suffix that a Kubernetes distribution appends to the kubelet's version. */
  readonly release?: string
  readonly labels?: { readonly [key: string]: string }
  /** Whether `labels` replaces the labels for the host name, OS, architecture and topology. */
  readonly omitsDefaultLabels?: boolean
  readonly taints?: readonly Taint[]
  /**
   * Runs before each attempt to register, and may create the Node with other credentials. The
   * attempt fails if it returns false.
   */
  readonly provisionNode?: (env: ProcessEnv, server: string, initial: Node) => Task<boolean>
  /**
   * The pod CIDR to register the node with, for clusters in which no controller allocates CIDRs.
   */
  readonly podCidr?: string
}
