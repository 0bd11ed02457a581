// ingress-nginx's admission controller: `HandleAdmission` in `internal/admission/controller`.
import type { Ingress } from '../../../api/generated/networking-v1'
import { keyOf } from '../../../api/object'
import { INGRESSES } from '../../../api/resources'
import { decodeBody } from '../../../api/schema/decode'
import { textOf } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { parseJson } from '../../../std/json'
import { jsonResponse, textResponse } from '../../../userland/images/servers/http'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { type CheckContext, checkIngress, pathTypeErrors } from './check-ingress'

interface Review {
  readonly apiVersion?: string
  readonly request?: { readonly uid?: string; readonly object?: unknown }
}

export interface WebhookContext extends CheckContext {
  /** Whether an Ingress has the controller's class. The webhook accepts all others. */
  isOwn(ingress: Ingress): boolean
  log(severity: 'I' | 'E', source: string, text: string): void
}

/** Handles an AdmissionReview, which the API server sends to `/networking/v1/ingresses`. */
export function handleAdmissionReview(request: HttpRequest, context: WebhookContext): HttpResponse {
  const parsed = parseJson(textOf(request.body))
  const review = (parsed.ok ? parsed.value : undefined) as Review | null | undefined
  if (!review?.request) return textResponse('', 400)
  const decoded = decodeBody({ ...INGRESSES, body: review.request.object ?? {} })
  if (!decoded.ok || !decoded.object.metadata) return textResponse('', 500)
  const ingress = decoded.object as Ingress
  const isDeleted = ingress.metadata.deletionTimestamp !== undefined
  const error = !isDeleted && context.isOwn(ingress) ? checkIngress(ingress, context) : undefined
  const subject = `ingress=${goQuote(keyOf(ingress))}`
  if (error === undefined) {
    context.log('I', 'main.go:107', `"successfully validated configuration, accepting" ${subject}`)
  } else {
    context.log(
      'E',
      'main.go:96',
      `"invalid ingress configuration" err=${goQuote(error)} ${subject}`,
    )
  }
  const verdict =
    error === undefined
      ? { allowed: true, warnings: isDeleted ? [] : pathTypeErrors(ingress) }
      : {
          allowed: false,
          status: { status: 'Failure', message: error, reason: 'BadRequest', code: 400 },
        }
  const response = { uid: review.request.uid, ...verdict }
  return jsonResponse({ apiVersion: review.apiVersion, kind: 'AdmissionReview', response })
}
