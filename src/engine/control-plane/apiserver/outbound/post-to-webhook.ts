// Sends a review to an admission or conversion webhook, with the errors of client-go's REST client.
import type { WebhookResponse } from '../../../api/kinds/admission/context'
import { parseCertificates } from '../../../api/pki/certificate'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import { goQuote } from '../../../std/go-text'
import { parseJson } from '../../../std/json'
import type { StorageBackend } from '../storage/storage-backend'
import { callService, type ServiceTarget } from './call-service'

const headers = {
  accept: 'application/json, */*',
  'content-type': 'application/json',
  'user-agent': 'kube-apiserver-admission',
}

/** The most characters of an error response that appear in the error message. */
const errorTextMax = 2048

/** Posts `review` as JSON, and returns the JSON object that the webhook responds with. */
export function* postToWebhook(
  backend: StorageBackend,
  target: ServiceTarget,
  { review, timeoutSeconds }: { readonly review: object; readonly timeoutSeconds: number },
): Task<WebhookResponse> {
  const fail = (error: string): WebhookResponse => ({ ok: false, error })
  if (target.caBundle && parseCertificates(decodeBase64(target.caBundle)).length === 0) {
    const error = 'unable to load root certificates: unable to parse bytes as PEM block'
    return { ok: false, error, isClientError: true }
  }
  const suffix = `?timeout=${timeoutSeconds}s`
  const request = { method: 'POST', suffix, headers, body: JSON.stringify(review) }
  const response = yield* callService(backend, target, request, seconds(timeoutSeconds))
  if (!response.ok) return fail(`Post ${goQuote(response.url)}: ${response.cause}`)
  const { status, body } = response
  if (status < 200 || status > 206) return fail(describeStatus(status, body))
  const [, type = ''] =
    Object.entries(response.headers).find(([name]) => name.toLowerCase() === 'content-type') ?? []
  if (type !== '' && !type.startsWith('application/json')) {
    return fail(`serializer for ${type} doesn't exist`)
  }
  if (body === '') {
    return fail(`0-length response with status code: ${status} and content type: ${type}`)
  }
  const parsed = parseJson(body)
  const unreadable = "couldn't get version/kind; json parse error"
  if (!parsed.ok) return fail(`${unreadable}: ${parsed.error}`)
  const value = parsed.value ?? {}
  if (typeof value === 'object' && !Array.isArray(value)) return { ok: true, body: { ...value } }
  const jsonType = Array.isArray(value) ? 'array' : typeof value
  return fail(`${unreadable}: json: cannot unmarshal ${jsonType} into Go value of type struct`)
}

const statusMessages: { readonly [status: number]: string } = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  409: 'the server reported a conflict',
  422: 'the server rejected our request due to an error in our request',
  429: 'the server has received too many requests and has asked us to try again later',
  503: 'the server is currently unable to handle the request',
  504: 'the server was unable to return a response in the time allotted, but may still be processing the request',
}

/** apimachinery's `NewGenericServerResponse`. */
function describeStatus(status: number, body: string): string {
  const text = body.slice(0, errorTextMax).trim()
  if (status === 403) return text
  if (statusMessages[status]) return statusMessages[status]
  return status >= 500
    ? `an error on the server (${goQuote(text)}) has prevented the request from succeeding`
    : `the server responded with the status code ${status} but did not return more information`
}
