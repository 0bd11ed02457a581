import type { Status } from '../../api/generated/meta-v1'
import type { KubeObject } from '../../api/object'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'

/**
 * The error message for a failed API request: the server's own, or an explanation if there was no
 * response.
 */
export function answerText(answer: ApiResponse): string {
  const message = (answer.body as Status | undefined)?.message
  if (answer.status === 0) return `The API server didn't respond: ${message ?? 'no connection'}.`
  return message ?? `The API server responded with ${answer.status}.`
}

export function isGood(answer: ApiResponse): boolean {
  return answer.status >= 200 && answer.status < 300
}

/**
 * Sends an API request and returns its body. On failure it returns undefined and, unless the
 * session has ended, shows the error as a notice.
 */
export async function send<T = unknown>(
  session: Session,
  request: ApiRequest,
): Promise<{ readonly body: T } | undefined> {
  if (session.lab.get()?.activity === 'paused') {
    const text = 'Sent. The clock is paused, so the API server answers when you run it.'
    useUi.getState().notify(text)
  }
  const answer = await session.engine.transport.send<T>(request)
  if (isGood(answer)) return { body: answer.body as T }
  if (session.ended.aborted) return undefined
  useUi.getState().notify(answerText(answer), 'bad')
  return undefined
}

const STRATEGIC = 'application/strategic-merge-patch+json'

export async function patch(
  session: Session,
  path: string,
  { body, contentType = STRATEGIC }: { readonly body: unknown; readonly contentType?: string },
): Promise<boolean> {
  return (await send(session, { method: 'PATCH', path, contentType, body })) !== undefined
}

/** Replaces one field with a JSON patch. `field` is a JSON pointer: `/spec/template`. */
export function replaceField(
  session: Session,
  path: string,
  { field, value }: { readonly field: string; readonly value: unknown },
): Promise<boolean> {
  return patch(session, path, {
    contentType: 'application/json-patch+json',
    body: [{ op: 'replace', path: field, value }],
  })
}

export async function read(session: Session, path: string): Promise<KubeObject | undefined> {
  return (await send<KubeObject>(session, { method: 'GET', path }))?.body
}
