// Chain names of kube-proxy's nftables mode. Mirrors `servicePortChainNameBase` and
// `servicePortEndpointChainNameBase` in pkg/proxy/nftables.
import type { ServiceBackend } from '../../../node/network/endpoints'
import { chainNameHash } from '../proxy/hashed-name'
import type { ServicePortView } from '../proxy/service-ports'

const withHashPrefix = (name: string): string => `${chainNameHash(name, 8)}-${name}`

/**
 * Returns the part of a Service port's chain names that follows a prefix such as `service-`, for
 * example `2QRHZV4L-default/kubernetes/tcp/https`.
 */
export const portChainBase = ({ service, protocol, portName }: ServicePortView): string =>
  withHashPrefix(`${service}/${protocol}/${portName}`)

export const endpointChainBase = (view: ServicePortView, { ip, port }: ServiceBackend): string =>
  withHashPrefix(`${view.service}/${view.protocol}/${view.portName}__${ip}/${port}`)
