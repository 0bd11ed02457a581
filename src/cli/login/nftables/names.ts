import type { Backend } from '../../../node/network/endpoints'
import { hashOf } from '../proxy/hashed-name'
import type { ServicePortView } from '../proxy/service-ports'

const named = (name: string): string => `${hashOf(name, 8)}-${name}`

/** What chains of a Service's port are called behind their kind: `2QRHZV4L-default/kubernetes/tcp/https`. */
export const portChain = ({ service, protocol, portName }: ServicePortView): string =>
  named(`${service}/${protocol}/${portName}`)

export const endpointChain = (view: ServicePortView, { ip, port }: Backend): string =>
  named(`${view.service}/${view.protocol}/${view.portName}__${ip}/${port}`)
