import type { Service } from '../../../api/generated/core-v1'
import { isCreateOf, isUpdateOf } from '../../../api/kinds/admission/attributes'
import { type AdmissionPlugin, allowed, forbid } from '../../../api/kinds/admission/plugin'
import { SERVICES } from '../../../api/resources'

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
