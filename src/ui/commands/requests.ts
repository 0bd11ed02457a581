import type { Status } from '#engine/api/generated/meta-v1'
import type { KubeObject } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Session } from '../session/owners/session'
import { actingUserStore } from '../session/work/acting-user'
import { noteAction } from '../session/work/latest-action'
import { notifyFailure, startReviewed } from './kubectl'
import { stripErrorPrefix } from './program'
import { whilePending } from './undo-history'

/**
 * The error message for a failed API request: the server's own, or an explanation if there was no
 * response.
 */
export function describeApiError(response: ApiResponse): string {
  const message = (response.body as Status | undefined)?.message
  if (response.status === 0) return `The API server didn't respond: ${message ?? 'no connection'}.`
  return message ?? `The API server responded with ${response.status}.`
}

export function isSuccess(response: ApiResponse): boolean {
  return response.status >= 200 && response.status < 300
}

/** The result of a write to a real cluster that the user didn't confirm. It was never sent. */
export const declinedResponse: ApiResponse<never> = { status: 0, body: { message: 'Canceled.' } }

/**
 * Sends a request for one of the user's actions, as the acting user. A write to a real cluster goes
 * through the review instead, as a kubectl command. For a PUT, `base` is the version that was edited.
 */
export async function sendAsUser<T = unknown>(
  session: Session,
  request: ApiRequest,
  base?: KubeObject,
): Promise<ApiResponse<T>> {
  if (session.attachment && request.method !== 'GET') {
    return sendReviewed(session, request, base) as Promise<ApiResponse<T>>
  }
  const { actingAs: impersonate } = actingUserStore(session).getState()
  const sent = session.engine.transport.send<T>({
    ...(request.method !== 'GET' && { action: 'new' }),
    ...request,
    ...(impersonate && { impersonate }),
  })
  const response = await whilePending(session, sent)
  noteAction(session, response.action)
  return response
}

/** kubectl doesn't return the stored object, so a success has the request's body. */
async function sendReviewed(
  session: Session,
  request: ApiRequest,
  base: KubeObject | undefined,
): Promise<ApiResponse> {
  const write = (await import('./review/request-write')).writeOf(request, base)
  if (!write) return { status: 405, body: { message: "This isn't available on a real cluster." } }
  let failure: Partial<Status> | undefined
  const onOutcome = (outcome: ObjectOutcome) => {
    failure ??= outcome.failure
  }
  const { code, stderr, isDeclined } = await startReviewed(session, write, { onOutcome }).ended
  if (code === 0) return { status: 200, body: request.body }
  if (failure) return { status: failure.code ?? 400, body: failure }
  return isDeclined
    ? declinedResponse
    : { status: 400, body: { message: stripErrorPrefix(stderr) } }
}

/**
 * Sends an API request and returns its body. On failure it returns undefined and, unless the
 * session has ended, shows the error as a notice.
 */
export async function sendApiRequest<T = unknown>(
  session: Session,
  request: ApiRequest,
): Promise<{ readonly body: T } | undefined> {
  const response = await sendAsUser<T>(session, request)
  if (isSuccess(response)) return { body: response.body as T }
  if (session.ended.aborted || response === declinedResponse) return undefined
  notifyFailure(session, describeApiError(response))
  return undefined
}

const STRATEGIC_MERGE_PATCH = 'application/strategic-merge-patch+json'

export async function patchApiObject(
  session: Session,
  path: string,
  {
    body,
    contentType = STRATEGIC_MERGE_PATCH,
  }: { readonly body: unknown; readonly contentType?: string },
): Promise<boolean> {
  return (await sendApiRequest(session, { method: 'PATCH', path, contentType, body })) !== undefined
}

/** Replaces one field with a JSON patch. `field` is a JSON pointer: `/spec/template`. */
export function replaceField(
  session: Session,
  path: string,
  { field, value }: { readonly field: string; readonly value: unknown },
): Promise<boolean> {
  return patchApiObject(session, path, {
    contentType: 'application/json-patch+json',
    body: [{ op: 'replace', path: field, value }],
  })
}

export async function getApiObject(
  session: Session,
  path: string,
): Promise<KubeObject | undefined> {
  return (await sendApiRequest<KubeObject>(session, { method: 'GET', path }))?.body
}
