import type { Pod, PodStatus } from '../../../api/generated/core-v1'
import type { Cri } from '../../runtime/cri'
import type { CertificateManager } from '../certificate-manager'
import type { KubeletOptions } from '../options'

/** The kubelet state that its HTTP server reads. Upstream's `HostInterface`. */
export interface KubeletServerHost {
  readonly options: KubeletOptions
  readonly certificates: CertificateManager
  readonly cri: Cri | undefined
  /** Returns all pods on the node, with the kubelet's latest status for each. */
  pods(): readonly Pod[]
  pod(namespace: string, name: string): HostedPod | undefined
}

interface HostedPod {
  readonly uid: string
  /** The names of all containers in the pod's spec, including init and ephemeral containers. */
  readonly containers: readonly string[]
  /** The kubelet's latest status of the pod, which may be newer than the API server's. */
  readonly status: PodStatus
}
