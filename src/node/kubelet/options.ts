import type { Taint } from '../../api/generated/core-v1'

/** Of the node, the first family's before the other's. */
export const nodeAddresses = ({ ip, secondIp }: KubeletOptions): readonly string[] =>
  secondIp ? [ip, secondIp] : [ip]

export interface KubeletOptions {
  /** `host:port` of the API server or the balancer before it. */
  readonly server: string
  readonly nodeName: string
  readonly ip: string
  /** The node's address of the other family, where it has one: the second part of --node-ip. */
  readonly secondIp?: string
  /** Quantities: `4`, `8Gi`, `100Gi`. */
  readonly capacity: {
    readonly cpu: string
    readonly memory: string
    readonly ephemeralStorage?: string
  }
  readonly maxPods: number
  /** The certificate by which pods know the API server. */
  readonly rootCa?: string
  readonly zone?: string
  readonly region?: string
  /** --cloud-provider: a cloud-controller-manager tells zone, region and addresses. */
  readonly cloudProvider?: 'external'
  /** What the machine runs, as its Node tells it; Debian unless given. */
  readonly osImage?: string
  /** What its distributor adds to the version. */
  readonly release?: string
  readonly labels?: { readonly [key: string]: string }
  readonly taints?: readonly Taint[]
  /** The address of the cluster's name servers; 10.96.0.10 unless given. */
  readonly clusterDns?: string
  /** Registers the node with this pod range, where no controller hands out ranges. */
  readonly podCidr?: string
}
