import type { CertificateSigningRequest } from '../../generated/certificates-v1'

/** The authenticated user of a request. */
export interface Requester {
  readonly user: string
  readonly groups: readonly string[]
  readonly uid?: string
  readonly extra?: { readonly [key: string]: readonly string[] }
}

/**
 * Overwrites the user fields of a CertificateSigningRequest with the authenticated user, as
 * `PrepareForCreate` does in upstream's CSR strategy.
 */
export function withRequester(
  request: CertificateSigningRequest,
  { user: username, groups, uid, extra }: Requester,
): CertificateSigningRequest {
  const { uid: _, extra: __, ...spec } = request.spec
  const hasExtra = extra !== undefined && Object.keys(extra).length > 0
  const user = { username, groups, ...(uid ? { uid } : {}), ...(hasExtra ? { extra } : {}) }
  return { ...request, spec: { ...spec, ...user } }
}
