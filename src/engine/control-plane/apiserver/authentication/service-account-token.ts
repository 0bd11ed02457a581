// Authenticates service account tokens: `JWTTokenAuthenticator`, `validator` and `legacyValidator`
// in Kubernetes' pkg/serviceaccount.
import type { Secret } from '../../../api/generated/core-v1'
import { parseTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import {
  Jwt,
  type LegacyClaims,
  legacyIssuer,
  type ObjectClaim,
  parseJwt,
  type TokenClaims,
} from '../../../api/pki/jwt'
import type { Identity } from '../../../client/request'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import { goQuote } from '../../../std/go-text'
import type { AuthenticationOptions } from './options'

/** How long a token stays valid after it expires, or after its object is marked for deletion. */
const leeway: Micros = minutes(1)
const extraPrefix = 'authentication.kubernetes.io'

export interface TokenContext {
  readonly options: AuthenticationOptions
  /** The audiences that the token must be for, at least one of them. */
  readonly audiences: readonly string[]
  readonly now: Micros
  /** Finds an object of the core API group in the watch cache. */
  find(resource: string, namespace: string, name: string): KubeObject | undefined
}

export interface TokenUser {
  readonly identity: Identity
  /** Those of the requested audiences that the token is for. */
  readonly audiences: readonly string[]
}

/** The groups of every service account in a namespace. */
export const serviceAccountGroups = (namespace: string): string[] => [
  'system:serviceaccounts',
  `system:serviceaccounts:${namespace}`,
]

/**
 * Returns the token's user, or upstream's error message. Undefined if this cluster is not the
 * token's issuer.
 */
export function authenticateServiceAccount(
  token: string | Jwt,
  context: TokenContext,
): TokenUser | string | undefined {
  const { options } = context
  const parsed = token instanceof Jwt ? token : parseJwt(token)
  const issuer = parsed?.claims.iss
  if (!parsed || (issuer !== options.issuer && issuer !== legacyIssuer)) return undefined
  if (!options.verificationKeys.some((key) => parsed.isSignedBy(key))) {
    return 'go-jose/go-jose: error in cryptographic primitive'
  }
  const claims = parsed.claims as Partial<TokenClaims>
  const tokenAudiences = claims.aud ? [claims.aud].flat() : options.audiences
  const audiences = context.audiences.filter((audience) => tokenAudiences.includes(audience))
  if (audiences.length === 0) {
    const format = (list: readonly string[]) => `[${list.map((item) => goQuote(item)).join(' ')}]`
    return `token audiences ${format(tokenAudiences)} is invalid for the target audiences ${format(context.audiences)}`
  }
  const identity =
    issuer === legacyIssuer
      ? validateLegacyClaims(parsed.claims as LegacyClaims, String(token), context)
      : validateClaims(claims, context)
  return typeof identity === 'string' ? identity : { identity, audiences }
}

function validateClaims(claims: Partial<TokenClaims>, context: TokenContext): Identity | string {
  const { now } = context
  const { nbf = 0, exp = Number.POSITIVE_INFINITY, jti } = claims
  if (now + leeway < seconds(nbf)) return 'service account token is not valid yet'
  if (now - leeway > seconds(exp)) return 'service account token has expired'
  const { namespace = '', serviceaccount, secret, pod, node } = claims['kubernetes.io'] ?? {}
  const { name = '', uid = '' } = serviceaccount ?? {}
  const account = context.find('serviceaccounts', namespace, name)
  if (!account) return `serviceaccounts "${name}" not found`
  if (account.metadata.uid !== uid) {
    return `service account UID (${account.metadata.uid}) does not match claim (${uid})`
  }
  if (isDeleted(account, now)) return `service account ${namespace}/${name} has been deleted`
  const error =
    (secret && validateBoundObject('secret', namespace, secret, context)) ??
    (pod && validateBoundObject('pod', namespace, pod, context)) ??
    // A token that is bound to a pod names the pod's node for information only.
    (node && !pod ? validateBoundObject('node', '', node, context) : undefined)
  if (error !== undefined) return error
  const extra: { [key: string]: readonly string[] } = {}
  if (jti) extra[`${extraPrefix}/credential-id`] = [`JTI=${jti}`]
  for (const [kind, claim] of Object.entries({ node, pod })) {
    if (claim) extra[`${extraPrefix}/${kind}-name`] = [claim.name]
    if (claim?.uid) extra[`${extraPrefix}/${kind}-uid`] = [claim.uid]
  }
  return { ...serviceAccountIdentity(namespace, name, uid), extra }
}

function validateBoundObject(
  kind: 'secret' | 'pod' | 'node',
  namespace: string,
  { name, uid }: ObjectClaim,
  { find, now }: TokenContext,
): string | undefined {
  const object = find(`${kind}s`, namespace, name)
  if (object && object.metadata.uid !== uid) {
    return `${kind} UID (${object.metadata.uid}) does not match service account ${kind} ref claim (${uid})`
  }
  return object && !isDeleted(object, now)
    ? undefined
    : 'service account token has been invalidated'
}

function isDeleted({ metadata }: KubeObject, now: Micros): boolean {
  const deletedAt = metadata.deletionTimestamp && parseTime(metadata.deletionTimestamp)
  return typeof deletedAt === 'number' && deletedAt < now - leeway
}

function validateLegacyClaims(
  claims: LegacyClaims,
  token: string,
  { find }: TokenContext,
): Identity | string {
  const namespace = claims['kubernetes.io/serviceaccount/namespace']
  const name = claims['kubernetes.io/serviceaccount/service-account.name']
  const uid = claims['kubernetes.io/serviceaccount/service-account.uid']
  const secretName = claims['kubernetes.io/serviceaccount/secret.name']
  const secret = find('secrets', namespace, secretName) as Secret | undefined
  if (!secret || secret.metadata.deletionTimestamp) return 'Token has been invalidated'
  if (decodeBase64(secret.data?.token ?? '') !== token) return "Token does not match server's copy"
  const account = find('serviceaccounts', namespace, name)
  if (!account) return `serviceaccounts "${name}" not found`
  if (account.metadata.deletionTimestamp) {
    return `ServiceAccount ${namespace}/${name} has been deleted`
  }
  if (account.metadata.uid !== uid) {
    return `ServiceAccount UID (${account.metadata.uid}) does not match claim (${uid})`
  }
  return serviceAccountIdentity(namespace, name, uid)
}

function serviceAccountIdentity(namespace: string, name: string, uid: string): Identity {
  return {
    user: `system:serviceaccount:${namespace}:${name}`,
    uid,
    groups: [...serviceAccountGroups(namespace), 'system:authenticated'],
  }
}
