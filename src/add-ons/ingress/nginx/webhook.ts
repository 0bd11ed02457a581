import type { Ingress } from '../../../api/generated/networking-v1'
import { textOf } from '../../../userland/files/bytes'
import { serverCertificate } from '../../../userland/images/servers/certificate'
import { jsonResponse, textResponse } from '../../../userland/images/servers/http'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import type { ClassConfig } from './classes'

interface Review {
  readonly apiVersion?: string
  readonly request?: { readonly uid: string; readonly object?: Ingress | null }
}

interface Claim {
  readonly host: string
  readonly path: string
}

const canary = 'nginx.ingress.kubernetes.io/canary'

function claimsOf({ spec }: Ingress): Claim[] {
  return (spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(({ path = '/' }) => ({ host, path })),
  )
}

/**
 * Returns the admission error if another Ingress already defines one of this Ingress's hosts and
 * paths, or undefined otherwise. ingress-nginx's `checkOverlap`.
 */
function checkOverlap(
  ingress: Ingress,
  others: readonly Ingress[],
  config: ClassConfig,
): string | undefined {
  const { metadata, spec } = ingress
  const { ingressClassName } = spec ?? {}
  if (ingressClassName !== undefined && ingressClassName !== config.annotationValue)
    return undefined
  if (metadata.annotations?.[canary] === 'true') return undefined
  for (const { host, path } of claimsOf(ingress)) {
    const owner = others.find(
      (other) =>
        !(
          other.metadata.name === metadata.name && other.metadata.namespace === metadata.namespace
        ) &&
        other.metadata.annotations?.[canary] !== 'true' &&
        claimsOf(other).some((claim) => claim.host === host && claim.path === path),
    )
    if (!owner) continue
    const ownerKey = `${owner.metadata.namespace}/${owner.metadata.name}`
    return `host "${host || '_'}" and path "${path}" is already defined in ingress ${ownerKey}`
  }
  return undefined
}

/**
 * Handles an AdmissionReview for ingress-nginx's validating webhook, which is served at
 * `/networking/v1/ingresses`.
 */
export function handleAdmissionReview(
  request: HttpRequest,
  pem: string,
  others: readonly Ingress[],
  config: ClassConfig,
): HttpResponse {
  const certificate = serverCertificate(pem, 'ingress-nginx-controller-admission')
  let review: Review
  try {
    review = JSON.parse(textOf(request.body)) as Review
  } catch {
    return { ...textResponse('Failed to decode request body\n', 400), certificate }
  }
  const { uid = '', object } = review.request ?? {}
  const error = object ? checkOverlap(object, others, config) : undefined
  const status = { message: error, reason: 'BadRequest', code: 400 }
  const response = { uid, allowed: error === undefined, ...(error === undefined ? {} : { status }) }
  const httpResponse = jsonResponse({
    apiVersion: review.apiVersion,
    kind: 'AdmissionReview',
    response,
  })
  return { ...httpResponse, certificate }
}
