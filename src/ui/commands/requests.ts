import type { Status } from '../../api/generated/meta-v1'
import type { KubeObject } from '../../api/object'
import type { ApiRequest, ApiResponse } from '../../client/request'
import { sendAsUser } from '../session/acting-user'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'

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

/**
 * Sends an API request and returns its body. On failure it returns undefined and, unless the
 * session has ended, shows the error as a notice.
 */
export async function sendApiRequest<T = unknown>(
  session: Session,
  request: ApiRequest,
): Promise<{ readonly body: T } | undefined> {
  if (session.lab.get()?.activity === 'paused') {
    const text = 'Sent. The clock is paused, so the API server answers when you run it.'
    useUi.getState().notify(text)
  }
  const response = await sendAsUser<T>(session, request)
  if (isSuccess(response)) return { body: response.body as T }
  if (session.ended.aborted) return undefined
  useUi.getState().notify(describeApiError(response), 'bad')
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
