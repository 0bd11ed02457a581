// Sends the requests of `kubectl get`. Mirrors `GetOptions.transformRequests` in k8s.io/kubectl and
// `Selector.Visit` in k8s.io/cli-runtime.
import type { Task } from '../../../../sim/task'
import type { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { ServerFailure } from '../../failure'
import { formatGroupVersionResource, type GetTarget, pathOf } from './targets'

/** The `Accept` header that requests a server-side Table, with plain JSON as the fallback. */
export const tableAcceptHeader =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json'

interface Page {
  readonly metadata?: object
}

/**
 * Fetches all pages of the response for one target. A server error is appended to `failures`
 * instead of thrown, so that the command can continue with other targets.
 */
export function* fetchPages<T extends Page>(
  call: Call,
  target: GetTarget,
  failures: CliFailure[],
  accept?: string,
): Task<readonly T[]> {
  const pages: T[] = []
  let continueToken: string | undefined = ''
  while (continueToken !== undefined) {
    try {
      const page: T = yield* call.client.request<T>({
        method: 'GET',
        path: pathOf(call, target),
        query: target.name
          ? includeObjectQuery(call, accept)
          : listQuery(call, accept, continueToken),
        ...(accept ? { accept } : {}),
      })
      pages.push(page)
      continueToken = (page.metadata as { continue?: string } | undefined)?.continue || undefined
    } catch (error) {
      const namespace = target.name ? target.namespace : undefined
      const failure = yield* call.client.refineNotFound(error, namespace)
      if (!(failure instanceof ServerFailure)) throw failure
      const isIgnored = failure.isNotFound && call.flags.is('ignore-not-found')
      if (!isIgnored) failures.push(target.name ? failure : listFailure(call, target, failure))
      return pages
    }
  }
  return pages
}

/**
 * With `--sort-by`, requests the full object in each Table row, because the sort field can be
 * anywhere in the object.
 */
const includeObjectQuery = (
  { flags }: Call,
  accept: string | undefined,
): { [name: string]: string } =>
  accept && flags.text('sort-by') ? { includeObject: 'Object' } : {}

function listQuery(call: Call, accept: string | undefined, continueToken: string) {
  const { flags } = call
  const query = { ...includeObjectQuery(call, accept), ...selectorQuery(call) }
  const size = flags.text('sort-by') ? 0 : flags.number('chunk-size')
  if (size > 0) query.limit = String(size)
  if (continueToken) query.continue = continueToken
  return query
}

export function selectorQuery({ flags }: Call): { [name: string]: string } {
  const [labels, fields] = [flags.text('selector'), flags.text('field-selector')]
  return {
    ...(labels ? { labelSelector: labels } : {}),
    ...(fields ? { fieldSelector: fields } : {}),
  }
}

/**
 * Adds the resource and the selectors to a BadRequest or NotFound error from a list request, since
 * the server's message names neither.
 */
function listFailure({ flags }: Call, { resource }: GetTarget, failure: ServerFailure): CliFailure {
  const { status } = failure
  if (status.reason !== 'BadRequest' && status.reason !== 'NotFound') return failure
  const [labels, fields] = [flags.text('selector'), flags.text('field-selector')]
  const subject = `"${formatGroupVersionResource(resource)}"`
  const action =
    labels || fields
      ? `find ${subject} that match label selector "${labels}", field selector "${fields}"`
      : `list ${subject}`
  return new ServerFailure({ ...status, message: `Unable to ${action}: ${status.message}` })
}
