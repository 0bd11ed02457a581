// `kubectl apply --server-side`. Mirrors the server-side branch of `ApplyOptions.applyOneObject`,
// and `migrateToSSAIfNecessary`, in k8s.io/kubectl.
import {
  isClientSideEntry,
  kubectlManager,
  upgradeManagers,
} from '../../../../api/apply/from-client-side'
import { lastAppliedAnnotationKey } from '../../../../api/apply/last-applied'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { ServerFailure } from '../../failure'
import type { Target } from '../../select'
import { type ObjectWriter, objectLocation } from '../../writing/writing'
import type { ClientApplyResult } from './client-side'

const conflictHelp = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`

/**
 * Sends the manifest unchanged as an apply patch. The API server merges it and tracks field
 * ownership.
 */
export function* applyServerSide(
  call: Call,
  writer: ObjectWriter,
  target: Target,
): Task<ClientApplyResult> {
  const { resource, namespace, name } = target
  const body = target.written!
  const subresource = call.flags.text('subresource')
  const location = { ...objectLocation(namespace, name), ...(subresource ? { subresource } : {}) }
  const query = { force: String(call.flags.is('force-conflicts')) }
  const send = () => writer.patch<KubeObject>(resource, location, { type: 'apply', body, query })
  try {
    const object = yield* send()
    const migrated = yield* migrateToServerSide(call, writer, target, object)
    return { object: migrated ? yield* send() : object, operation: 'serverside-applied' }
  } catch (error) {
    if (!(error instanceof ServerFailure) || error.status.code !== 409) throw error
    throw new CliFailure(`${error.status.message}\n${conflictHelp}`)
  }
}

/**
 * Migrates an object from client-side to server-side apply. Under kubectl's default manager, the
 * last-applied annotation survives with a manager of its own. Returns true if the object was
 * migrated, in which case the caller applies it again.
 */
function* migrateToServerSide(
  call: Call,
  writer: ObjectWriter,
  { resource, namespace, name }: Target,
  object: KubeObject,
): Task<boolean> {
  if (!object.metadata.managedFields?.some(isClientSideEntry)) return false
  const manager = call.flags.has('field-manager')
    ? call.flags.text('field-manager')
    : kubectlManager
  const location = objectLocation(namespace, name)
  const text = object.metadata.annotations?.[lastAppliedAnnotationKey]
  let current = object
  if (manager === kubectlManager && text !== undefined) {
    const { apiVersion, kind } = object
    const annotations = { [lastAppliedAnnotationKey]: text }
    const body = { apiVersion, kind, metadata: { name, annotations } }
    const annotationWriter = writer.withFieldManager('kubectl-last-applied')
    current = yield* annotationWriter.patch<KubeObject>(resource, location, { type: 'apply', body })
  }
  const { managedFields = [], resourceVersion } = current.metadata
  const upgraded = upgradeManagers(managedFields, manager)
  yield* writer.patch(resource, location, {
    type: 'json',
    body: [
      { op: 'replace', path: '/metadata/managedFields', value: upgraded },
      { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
    ],
  })
  return true
}
