import type { KubeObject } from '#engine/api/object'
import { SECOND } from '../../base/time'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import { describeApiError, isSuccess, sendAsUser } from '../requests'
import { virtualWait } from '../virtual-wait'

/** How long to wait for the old object's deletion to finish, in virtual seconds. */
const DELETION_TIMEOUT_SECONDS = 120

/**
 * Recreates an object, retrying until the old one with its name is deleted. Returns the error
 * message, or undefined on success.
 */
export async function recreateObject(
  session: Session,
  path: string,
  before: KubeObject,
): Promise<string | undefined> {
  const collection = path.slice(0, path.lastIndexOf('/'))
  const body = withoutGeneratedFields(before)
  for (let seconds = 0; seconds < DELETION_TIMEOUT_SECONDS; seconds += 1) {
    const response = await sendAsUser(session, { method: 'POST', path: collection, body })
    if (isSuccess(response)) return undefined
    if (response.status !== 409) return describeApiError(response)
    const { name } = before.metadata
    notify(session.page, `Waiting for the old ${before.kind} ${name} to be deleted`)
    await virtualWait(session, SECOND, session.ended)
    if (session.ended.aborted) return undefined
  }
  return 'The old object is still being deleted.'
}

/** Copies an object without the fields that the API server and the controllers have set. */
export function withoutGeneratedFields(object: KubeObject): KubeObject {
  const { metadata, ...rest } = object as KubeObject & { readonly status?: unknown }
  const { status: _status, ...otherFields } = rest
  const { name, namespace, labels, annotations, finalizers, ownerReferences } = metadata
  const owned = ownerReferences ? { ownerReferences } : {}
  const copy = {
    ...otherFields,
    metadata: {
      name,
      ...(namespace ? { namespace } : {}),
      ...(labels ? { labels: withoutJobLabels(labels) } : {}),
      ...(annotations ? { annotations } : {}),
      ...(finalizers ? { finalizers } : {}),
      ...owned,
    },
  } as KubeObject & { readonly spec?: { readonly [field: string]: unknown } }
  if (object.kind === 'Pod' && copy.spec) {
    const { nodeName: _node, ...spec } = copy.spec
    return { ...copy, spec } as KubeObject
  }
  return object.kind === 'Job' ? withoutJobSelector(copy) : copy
}

const JOB_LABELS = [
  'controller-uid',
  'batch.kubernetes.io/controller-uid',
  'job-name',
  'batch.kubernetes.io/job-name',
]

function withoutJobLabels(labels: { readonly [name: string]: string }): {
  [name: string]: string
} {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => !JOB_LABELS.includes(name)))
}

/** Removes a Job's generated selector and pod labels, which contain the UID of the deleted Job. */
function withoutJobSelector(job: KubeObject): KubeObject {
  const { spec } = job as { readonly spec?: { readonly [field: string]: unknown } }
  if (!spec || spec.manualSelector === true) return job
  const { selector: _selector, template, ...otherFields } = spec
  const { metadata, ...pod } = template as {
    readonly metadata?: { readonly labels?: { readonly [name: string]: string } }
  }
  const labels = withoutJobLabels(metadata?.labels ?? {})
  return {
    ...job,
    spec: { ...otherFields, template: { ...pod, metadata: { ...metadata, labels } } },
  } as KubeObject
}
