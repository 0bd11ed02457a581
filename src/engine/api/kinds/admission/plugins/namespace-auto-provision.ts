import { NAMESPACES } from '../../../resources'
import type { AdmissionContext, Waiting } from '../context'
import { type AdmissionPlugin, type AdmissionVerdict, allowed } from '../plugin'

/**
 * Creates the namespace of a new object if it is missing
 * (`plugin/pkg/admission/namespace/autoprovision`).
 */
export const namespaceAutoProvision: AdmissionPlugin = {
  name: 'NamespaceAutoProvision',
  isOffByDefault: true,
  templateReuse: 'rerun',
  handles: ({ operation, resource }) => operation === 'CREATE' && resource.namespaced,
  mutate: ({ namespace, dryRun }, context) =>
    dryRun || context.get(NAMESPACES, '', namespace) ? undefined : provision(namespace, context),
}

function* provision(name: string, context: AdmissionContext): Waiting<AdmissionVerdict> {
  const created = yield* context.create(NAMESPACES, { metadata: { name } })
  return created.ok || created.status.reason === 'AlreadyExists' ? allowed : created
}
