// The custom resources that configure MetalLB since v0.13.
import type { KubeObject, ResourceRef } from '../../../api/object'
import type { PodProgramContext } from '../../../node/runtime/pod-program'

export interface MetallbObject extends KubeObject {
  readonly spec?: {
    readonly addresses?: readonly string[]
    readonly autoAssign?: boolean
    readonly avoidBuggyIPs?: boolean
    readonly ipAddressPools?: readonly string[]
  }
}

const refOf = (kind: string): ResourceRef<MetallbObject> => {
  const resource = `${kind.toLowerCase()}s`
  return { group: 'metallb.io', version: 'v1beta1', resource, kind, namespaced: true }
}

export const IPADDRESSPOOLS = refOf('IPAddressPool')
export const L2ADVERTISEMENTS = refOf('L2Advertisement')
export const poolAnnotation = 'metallb.io/ip-allocated-from-pool'

/** False for earlier versions, and for the cluster's own add-on, which has no arguments. */
export const usesResources = ({ args, container }: PodProgramContext): boolean =>
  args.length > 0 && !/:v0\.(\d|1[0-2])\./.test(container.image)
