// `kubectl apply --server-side`. Mirrors the server-side branch of `ApplyOptions.applyOneObject`,
// and `migrateToSSAIfNecessary`, in k8s.io/kubectl.
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import { Failure, ServerFailure } from '../../failure'
import type { Target } from '../../select'
import { lastAppliedAnnotationKey } from '../../writing/last-applied'
import { type ObjectWriter, objectLocation } from '../../writing/writing'
import type { ApplyResult } from './client-side'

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

const clientSideManager = 'kubectl-client-side-apply'

/**
 * Sends the manifest unchanged as an apply patch. The API server merges it and tracks field
 * ownership.
 */
export function* applyServerSide(
  call: Call,
  writer: ObjectWriter,
  target: Target,
): Task<ApplyResult> {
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
    throw new Failure(`${error.status.message}\n${conflictHelp}`)
  }
}

/**
 * Migrates an object from client-side to server-side apply: gives the last-applied annotation its
 * own field manager and removes the client-side manager's `managedFields` entry. Returns true if
 * the object was migrated, in which case the caller applies it again.
 */
function* migrateToServerSide(
  call: Call,
  writer: ObjectWriter,
  { resource, namespace, name }: Target,
  object: KubeObject,
): Task<boolean> {
  const { managedFields = [], annotations } = object.metadata
  const text = annotations?.[lastAppliedAnnotationKey]
  const clientSideEntry = managedFields.find(
    ({ manager, operation, subresource }) =>
      manager === clientSideManager && operation === 'Update' && !subresource,
  )
  if (text === undefined || !clientSideEntry || call.flags.has('field-manager')) return false
  const location = objectLocation(namespace, name)
  const { apiVersion, kind } = object
  const metadata = {
    name,
    ...(namespace ? { namespace } : {}),
    annotations: { [lastAppliedAnnotationKey]: text },
  }
  yield* writer.withFieldManager('kubectl-last-applied').patch(resource, location, {
    type: 'apply',
    body: { apiVersion, kind, metadata },
    query: { force: 'true' },
  })
  const current = yield* call.client.get(resource, location)
  const fields = (current.metadata.managedFields ?? []).filter(
    ({ manager, operation, subresource }) =>
      !(manager === clientSideManager && operation === 'Update' && !subresource),
  )
  yield* writer.patch(resource, location, {
    type: 'json',
    body: [
      { op: 'replace', path: '/metadata/managedFields', value: fields },
      {
        op: 'replace',
        path: '/metadata/resourceVersion',
        value: current.metadata.resourceVersion,
      },
    ],
  })
  return true
}
