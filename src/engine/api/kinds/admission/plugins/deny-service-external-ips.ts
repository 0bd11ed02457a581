import type { Service } from '../../../generated/core-v1'
import { SERVICES } from '../../../resources'
import { isCreateOf, isUpdateOf } from '../attributes'
import { type AdmissionPlugin, allowed, forbid } from '../plugin'

/**
 * Refuses new addresses in a Service's `externalIPs`
 * (`plugin/pkg/admission/network/denyserviceexternalips`).
 */
export const denyServiceExternalIps: AdmissionPlugin = {
  name: 'DenyServiceExternalIPs',
  isOffByDefault: true,
  templateReuse: 'rerun',
  handles: (target) => isCreateOf(target, SERVICES) || isUpdateOf(target, SERVICES),
  validate(attributes) {
    const { externalIPs = [] } = (attributes.object as Service).spec
    const before = (attributes.oldObject as Service | undefined)?.spec.externalIPs ?? []
    return externalIPs.every((ip) => before.includes(ip))
      ? allowed
      : forbid(attributes, 'Use of external IPs is denied by admission control')
  },
}
