// The OpenID Connect documents with which other systems verify service account tokens:
// `OpenIDMetadata` in Kubernetes' pkg/serviceaccount.

import { bigIntToBytes } from '../../../api/pki/asn1'
import { keyIdOf, type VerificationKey } from '../../../api/pki/jwt'
import { parseRsaPublicKey } from '../../../api/pki/signature'
import type { ApiResponse } from '../../../client/request'
import { encodeBase64Url } from '../../../std/base64'
import type { AuthenticationOptions } from './options'

const configurationPath = '/.well-known/openid-configuration'
const keysPath = '/openid/v1/jwks'
export const issuerDiscoveryPaths: readonly string[] = [configurationPath, keysPath]

/** Undefined if `path` is another one. `address` is the server's `host:port`. */
export function serveIssuerDiscovery(
  { issuer, verificationKeys }: AuthenticationOptions,
  path: string,
  address: string,
): ApiResponse | undefined {
  const respond = (type: string, body: object) => ({
    status: 200,
    body: JSON.stringify(body),
    headers: { 'Content-Type': type, 'Cache-Control': 'public, max-age=3600' },
  })
  switch (path.replace(/\/$/, '')) {
    case configurationPath:
      return respond('application/json', {
        issuer,
        jwks_uri: `https://${address}${keysPath}`,
        response_types_supported: ['id_token'],
        subject_types_supported: ['public'],
        id_token_signing_alg_values_supported: ['RS256'],
      })
    case keysPath:
      return respond('application/jwk-set+json', { keys: verificationKeys.flatMap(toJsonWebKey) })
    default:
      return undefined
  }
}

function toJsonWebKey(key: VerificationKey): object[] {
  const numbers = parseRsaPublicKey(key.publicKey)
  if (!numbers) return []
  const [n, e] = [numbers.modulus, numbers.exponent].map((number) =>
    encodeBase64Url(bigIntToBytes(number)),
  )
  return [{ use: 'sig', kty: 'RSA', kid: keyIdOf(key), alg: 'RS256', n, e }]
}
