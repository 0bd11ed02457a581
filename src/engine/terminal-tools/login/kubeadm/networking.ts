// The addresses that kubeadm derives from a configuration: `GetDNSIP` and `GetAPIServerVirtualIP`.
import { addressAt, parseRange } from '../../../api/networking/address-range'
import type { CertificateHost } from '../../../api/pki/kubeadm'

/** A cluster's addresses. A subnet has one CIDR for each IP family, separated by commas. */
export interface Networking {
  /** The `host:port` at which clients reach the API servers. */
  readonly endpoint: string
  /** Empty if nodes get no pod CIDRs. */
  readonly podSubnet: string
  readonly serviceSubnet: string
}

function serviceAddress(serviceSubnet: string, offset: number): string {
  const range = parseRange(serviceSubnet.split(',')[0] ?? '')
  return range ? addressAt(range, offset) : ''
}

/** The cluster IP of the DNS Service. */
export const dnsAddress = (serviceSubnet: string): string => serviceAddress(serviceSubnet, 10)

export function certificateHost(
  { name, ip }: Pick<CertificateHost, 'name' | 'ip'>,
  { endpoint, serviceSubnet }: Networking,
): CertificateHost {
  const controlPlaneEndpoint = endpoint.replace(/:\d+$/, '')
  return { name, ip, controlPlaneEndpoint, serviceIp: serviceAddress(serviceSubnet, 1) }
}
