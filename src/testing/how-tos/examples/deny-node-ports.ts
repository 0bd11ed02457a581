import type { Service } from '#engine/api/generated/core-v1'
import { isCreateOf, isUpdateOf } from '#engine/api/kinds/admission/attributes'
import { type AdmissionPlugin, allowed, forbid } from '#engine/api/kinds/admission/plugin'
import { SERVICES } from '#engine/api/resources'

export const denyNodePorts: AdmissionPlugin = {
  name: 'DenyNodePorts',
  isOffByDefault: true,
  templateReuse: 'rerun',
  handles: (target) => isCreateOf(target, SERVICES) || isUpdateOf(target, SERVICES),
  validate(attributes) {
    const { type } = (attributes.object as Service).spec
    return type === 'NodePort' ? forbid(attributes, 'use an Ingress') : allowed
  },
}
