import type { TokenRequest } from '../../../api/generated/authentication-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { type FieldError, invalid, invalidStatus } from '../../../api/machinery/field'
import { badRequestStatus, conflictStatus, notFoundStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import { Jwt, lazyTokenMediaType, type TokenClaims } from '../../../api/pki/jwt'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { storagePrefix } from '../storage/keys'
import { uuid } from '../uuid'
import { admitAction, rejectionResponse } from './admit'
import { type Backend, createdResponse, errorResponse, type ResourceRequest } from './backend'
import { decodeRequestBody } from './body'
import type { Parsed } from './parsed'
import { findObject } from './read'

const kind = { group: 'authentication.k8s.io', version: 'v1', kind: 'TokenRequest' }
/** The storage prefixes of the kinds that a token can be bound to. */
const boundPrefixes = {
  Node: storagePrefix('', 'nodes'),
  Pod: storagePrefix('', 'pods'),
  Secret: storagePrefix('', 'secrets'),
} as const
const lifetimeMin = 600
const lifetimeMax = 2 ** 32
/**
 * The lifetime in seconds that kubelets request for projected tokens. As upstream, a pod-bound
 * token with this lifetime is extended to a year, for clients that never reload it.
 */
const kubeletLifetime = 3607
const extendedLifetime = 31_536_000

type BoundClaims = Pick<TokenClaims['kubernetes.io'], 'node' | 'pod' | 'secret'>

/**
 * Serves POST on `serviceaccounts/token`, like upstream's `TokenREST`: issues an expiring bearer
 * token for the service account.
 */
export function* requestToken(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { info } = request
  const body = decodeRequestBody(request, kind)
  if (!body.ok) return errorResponse(body.status)
  const action = { operation: 'CREATE', kind, object: body.value.object } as const
  const admitted = yield* admitAction(backend, request, action)
  if (!admitted.ok) return rejectionResponse(admitted)
  const tokenRequest = admitted.object as unknown as TokenRequest
  const found = yield* findAccount(backend, request)
  if (!found.ok) return errorResponse(found.status)
  const { uid = '' } = found.value.metadata
  const {
    issuer,
    signingKey,
    audiences: ownAudiences,
    tokenLifetimeMax,
  } = backend.authenticator.options
  const { expirationSeconds: requested = 3600, boundObjectRef, audiences } = tokenRequest.spec ?? {}
  const errors = validateTokenRequest(tokenRequest, info, requested)
  request.trace?.enter(errors.length > 0 ? 'Validation' : 'The subresource handler')
  const name = errors[0]?.field.startsWith('metadata') ? info.name : ''
  if (errors.length > 0) return errorResponse(invalidStatus(kind, name, errors))
  const bound = resolveBoundObject(backend, info, boundObjectRef)
  if (!bound.ok) return errorResponse(bound.status)
  const expirationSeconds = Math.min(requested, tokenLifetimeMax ?? requested)
  const aud = audiences?.length ? audiences : ownAudiences
  const isExtended =
    bound.value.pod !== undefined &&
    expirationSeconds === kubeletLifetime &&
    aud.every((audience) => ownAudiences.includes(audience))
  const now = Math.floor(request.now / seconds(1))
  const claims: TokenClaims = {
    aud,
    exp: now + (isExtended ? extendedLifetime : expirationSeconds),
    iat: now,
    iss: issuer,
    jti: uuid(backend.env),
    'kubernetes.io': {
      namespace: info.namespace,
      ...bound.value,
      serviceaccount: { name: info.name, uid },
      warnafter: isExtended ? now + kubeletLifetime : undefined,
    },
    nbf: now,
    sub: `system:serviceaccount:${info.namespace}:${info.name}`,
  }
  const token = new Jwt(claims, signingKey)
  const creationTimestamp = formatTime(request.now)
  return createdResponse({
    kind: kind.kind,
    apiVersion: `${kind.group}/${kind.version}`,
    metadata: { name: info.name, namespace: info.namespace, uid, creationTimestamp },
    spec: { audiences: claims.aud, expirationSeconds, boundObjectRef: boundObjectRef ?? null },
    status: {
      token: request.request.accept === lazyTokenMediaType ? token : token.toString(),
      expirationTimestamp: formatTime(request.now + seconds(expirationSeconds)),
    },
  })
}

/**
 * Finds the service account in the watch cache, and falls back to a consistent read. Kubelets
 * request a token for every pod, so the common case must not reach etcd.
 */
function* findAccount(backend: Backend, request: ResourceRequest): Task<Parsed<KubeObject>> {
  const cached = yield* findObject(backend, { ...request, query: { resourceVersion: '0' } })
  return cached.ok ? cached : yield* findObject(backend, { ...request, query: {} })
}

function validateTokenRequest(
  { metadata }: TokenRequest,
  info: ResourceRequest['info'],
  lifetime: number,
): FieldError[] {
  const errors: FieldError[] = []
  for (const field of ['name', 'namespace'] as const) {
    const value = metadata?.[field]
    if (!value || value === info[field]) continue
    const detail = `must match the service account ${field} if specified`
    errors.push(invalid(`metadata.${field}`, value, detail))
  }
  const field = 'spec.expirationSeconds'
  if (lifetime < lifetimeMin) {
    errors.push(invalid(field, lifetime, 'may not specify a duration less than 10 minutes'))
  }
  if (lifetime > lifetimeMax) {
    errors.push(invalid(field, lifetime, 'may not specify a duration larger than 2^32 seconds'))
  }
  return errors
}

/** Resolves a TokenRequest's `boundObjectRef` to the token's `pod`, `node` and `secret` claims. */
function resolveBoundObject(
  { cache }: Backend,
  { name, namespace }: ResourceRequest['info'],
  reference: TokenRequest['spec']['boundObjectRef'],
): Parsed<BoundClaims> {
  if (!reference) return { ok: true, value: {} }
  const { kind: boundKind = '', name: boundName = '', uid } = reference
  if (boundKind !== 'Pod' && boundKind !== 'Node' && boundKind !== 'Secret') {
    const message = `cannot bind token to object of type /${reference.apiVersion ?? 'v1'}, Kind=${boundKind}`
    return { ok: false, status: badRequestStatus(message) }
  }
  const find = (objectKind: keyof typeof boundPrefixes, key: string): KubeObject | undefined =>
    cache
      .resource(boundPrefixes[objectKind])
      .objects.get(objectKind === 'Node' ? '' : namespace, key)
  const resource = `${boundKind.toLowerCase()}s`
  const object = find(boundKind, boundName)
  if (!object)
    return { ok: false, status: notFoundStatus({ group: '', name: resource }, boundName) }
  const claim = { name: boundName, uid: object.metadata.uid }
  if (uid && uid !== claim.uid) {
    const reason = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`
    return { ok: false, status: conflictStatus({ group: '', name: boundKind }, boundName, reason) }
  }
  if (boundKind === 'Node') return { ok: true, value: { node: claim } }
  if (boundKind === 'Secret') return { ok: true, value: { secret: claim } }
  const { serviceAccountName, nodeName } = (object as Pod).spec
  if (serviceAccountName !== name) {
    const message = `cannot bind token for serviceaccount "${name}" to pod running with different serviceaccount name.`
    return { ok: false, status: badRequestStatus(message) }
  }
  if (!nodeName) return { ok: true, value: { pod: claim } }
  const node = { name: nodeName, uid: find('Node', nodeName)?.metadata.uid }
  return { ok: true, value: { node, pod: claim } }
}
