import type { Namespace } from '../../../generated/core-v1'
import { notFoundStatus } from '../../../machinery/status'
import { NAMESPACES } from '../../../resources'
import { type AdmissionAttributes, isResource } from '../attributes'
import { type AdmissionRejection, groupResource, reject } from '../context'
import { type AdmissionPlugin, allowed, forbid } from '../plugin'

const immortalNamespaces: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public'])

/**
 * Refuses new objects in a namespace that is missing or terminating, and the deletion of the system
 * namespaces (`admission/plugin/namespace/lifecycle`).
 */
export const namespaceLifecycle: AdmissionPlugin = {
  name: 'NamespaceLifecycle',
  templateReuse: 'rerun',
  handles(target) {
    const { operation, resource } = target
    if (operation === 'DELETE') return isResource(target, NAMESPACES)
    const isAccessReview = resource.resource === 'localsubjectaccessreviews'
    return operation === 'CREATE' && resource.namespaced && !isAccessReview
  },
  mutate(attributes, context) {
    if (attributes.operation === 'DELETE') {
      const isImmortal = immortalNamespaces.has(attributes.name)
      return isImmortal ? forbid(attributes, 'this namespace may not be deleted') : allowed
    }
    const namespace = context.get(NAMESPACES, '', attributes.namespace)
    if (!namespace) return reject(notFoundStatus(groupResource(NAMESPACES), attributes.namespace))
    return isTerminating(namespace) ? rejectTerminating(attributes) : allowed
  },
}

const isTerminating = ({ metadata, status }: Namespace): boolean =>
  metadata.deletionTimestamp !== undefined || status?.phase === 'Terminating'

function rejectTerminating(attributes: AdmissionAttributes): AdmissionRejection {
  const { namespace } = attributes
  const reason = `unable to create new content in namespace ${namespace} because it is being terminated`
  const { status } = forbid(attributes, reason)
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  }
  return reject({ ...status, details: { ...status.details, causes: [cause] } })
}
