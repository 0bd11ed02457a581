// `agnhost test-service-account-issuer-discovery`: verifies a projected token as a system outside
// Kubernetes would, with the keys that the issuer's OpenID Connect documents publish.

import { bytesToBigInt } from '../../../api/pki/asn1'
import { loadCertificates } from '../../../api/pki/files'
import { parseJwt, type TokenClaims, type UnverifiedToken } from '../../../api/pki/jwt'
import { encodeRsaPublicKey } from '../../../api/pki/signature'
import { verifyCertificate } from '../../../api/pki/verify'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { decodeBase64Url } from '../../../std/base64'
import { textOf } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { lazyReader } from '../../files/lazy-file'
import { reasonPhrases } from '../../net/statuses'
import { parseUrl } from '../../net/url'
import type { Process } from '../../shell/process'
import { formatDialError, GoFlags } from '../servers/go'
import { slashTime } from '../servers/times'
import { readServiceAccountToken } from './in-cluster'

const caFile = '/var/run/secrets/kubernetes.io/serviceaccount/ca.crt'
const requestTimeout = seconds(30)

interface ProviderDocument {
  readonly issuer?: string
  readonly jwks_uri?: string
  readonly keys?: readonly { readonly n?: string; readonly e?: string }[]
}

const log = ({ errors, computer }: Process, text: string) =>
  errors.write(`${slashTime(computer.now())} ${text}\n`)

export function* issuerDiscovery(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const path = flags.text('token-path')
  const content = process.files.read(path)
  const token = content.ok ? parseJwt(content.value) : undefined
  if (content.ok) yield* log(process, 'OK: Got token')
  if (!token) {
    const missing = `open ${path}: no such file or directory`
    yield* log(
      process,
      content.ok ? 'go-jose/go-jose: compact JWS format must have three parts' : missing,
    )
    return 1
  }
  yield* log(process, 'validating with in-cluster discovery')
  yield* log(process, `OK: got issuer ${token.claims.iss}`)
  const error = yield* validate(process, token, flags.text('audience'))
  if (error !== undefined) {
    yield* log(process, `failed to validate with in-cluster discovery: ${error}`)
    return 1
  }
  yield* log(process, 'OK: Validated signature on JWT')
  yield* log(process, 'OK: Got valid claims from token!')
  return 0
}

/** Returns go-oidc's error message, or undefined if the token is valid. */
function* validate(
  process: Process,
  token: UnverifiedToken,
  audience: string,
): Task<string | undefined> {
  const { iss, aud = [], exp = 0 } = token.claims as Partial<TokenClaims>
  const provider = yield* fetchDocument(process, `${iss}/.well-known/openid-configuration`)
  if (typeof provider === 'string') return provider
  if (provider.issuer !== iss) return 'oidc: issuer did not match the issuer returned by provider'
  yield* log(process, `OK: Constructed OIDC provider for issuer ${iss}`)
  const audiences = [aud].flat()
  if (!audiences.includes(audience)) {
    return `oidc: expected audience ${goQuote(audience)} got [${audiences.map((name) => goQuote(String(name))).join(' ')}]`
  }
  if (seconds(exp) < process.computer.now()) return 'oidc: token is expired'
  const keySet = yield* fetchDocument(process, String(provider.jwks_uri))
  if (typeof keySet === 'string') return `failed to verify signature: fetching keys ${keySet}`
  const numberOf = (text: string | undefined) => bytesToBigInt(decodeBase64Url(String(text)) ?? '')
  const isSigned = [keySet.keys ?? []].flat().some((key) => {
    const numbers = { modulus: numberOf(key?.n), exponent: numberOf(key?.e) }
    return token.isSignedBy({ publicKey: encodeRsaPublicKey(numbers) })
  })
  return isSigned ? undefined : 'failed to verify signature: failed to verify id token signature'
}

/** Gets a JSON document with the pod's own token and CA. Returns Go's error message on failure. */
function* fetchDocument(process: Process, address: string): Task<ProviderDocument | string> {
  const url = parseUrl(address)
  if (url?.scheme !== 'https') return `Get ${goQuote(address)}: unsupported protocol scheme`
  const { host, port, path } = url
  const { computer, files } = process
  const headers = { host, authorization: `Bearer ${readServiceAccountToken(process) ?? ''}` }
  const request = { method: 'GET', path, headers, body: '', tls: host }
  const outcome = yield* wait(computer.network.http(host, port, request, requestTimeout))
  if (!outcome.ok) return `Get ${goQuote(address)}: ${formatDialError(outcome.fault, host, port)}`
  const { status, body, certificate } = outcome.value
  if (!certificate)
    return `Get ${goQuote(address)}: http: server gave HTTP response to HTTPS client`
  const roots = loadCertificates(lazyReader(files)(caFile))
  const error = verifyCertificate(certificate, {
    roots,
    host,
    now: computer.now(),
    usage: 'server auth',
  })
  if (error) return `Get ${goQuote(address)}: tls: failed to verify certificate: ${error.message}`
  if (status !== 200) return `${status} ${reasonPhrases[status]}: ${textOf(body)}`
  try {
    return (JSON.parse(textOf(body)) ?? {}) as ProviderDocument
  } catch {
    return 'oidc: failed to decode provider discovery object'
  }
}
