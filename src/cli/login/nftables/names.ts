// Chain names of kube-proxy's nftables mode. Mirrors `servicePortChainNameBase` and
// `servicePortEndpointChainNameBase` in pkg/proxy/nftables.
import type { Backend } from '../../../node/network/endpoints'
import { hashOf } from '../proxy/hashed-name'
import type { ServicePortView } from '../proxy/service-ports'

const named = (name: string): string => `${hashOf(name, 8)}-${name}`

/**
 * Returns the part of a Service port's chain names that follows a prefix such as `service-`, for
 * example `2QRHZV4L-default/kubernetes/tcp/https`.
 */
export const portChain = ({ service, protocol, portName }: ServicePortView): string =>
  named(`${service}/${protocol}/${portName}`)

export const endpointChain = (view: ServicePortView, { ip, port }: Backend): string =>
  named(`${view.service}/${view.protocol}/${view.portName}__${ip}/${port}`)
