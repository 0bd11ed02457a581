import type { Identity } from '../../client/request'
import { seconds } from '../../sim/time'
import type { Backend } from './handlers/backend'
import { storagePrefix } from './storage/keys'
import { readToken } from './web-token'

/** Issuer and audience of the tokens: what kubeadm sets. */
export const tokenIssuer = 'https://kubernetes.default.svc.cluster.local'

/** A service account that proved itself, as a TokenReview tells of it. */
export interface TokenUser {
  readonly username: string
  readonly uid: string
  readonly groups: readonly string[]
  readonly extra: { readonly [name: string]: readonly string[] }
}

/**
 * Whose token it is. Undefined when it was not signed by this cluster, is not valid now, or when the
 * account or the pod that it is bound to is gone.
 */
export function tokenUser(backend: Backend, token: string): TokenUser | undefined {
  const claims = readToken(token, backend.accountSecret)
  const now = backend.env.clock.wall()
  if (!claims || now >= seconds(claims.exp) || !claims.aud.includes(tokenIssuer)) return undefined
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io']
  const account = backend.lookups.serviceAccount(namespace, serviceaccount.name)
  if (account?.metadata.uid !== serviceaccount.uid) return undefined
  if (pod) {
    const found = backend.cache.resource(storagePrefix('', 'pods')).objects.get(namespace, pod.name)
    if (found?.metadata.uid !== pod.uid) return undefined
  }
  const about = 'authentication.kubernetes.io'
  return {
    username: claims.sub,
    uid: serviceaccount.uid ?? '',
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
    extra: {
      [`${about}/credential-id`]: [`JTI=${claims.jti}`],
      ...(node && { [`${about}/node-name`]: [node.name], [`${about}/node-uid`]: [node.uid ?? ''] }),
      ...(pod && { [`${about}/pod-name`]: [pod.name], [`${about}/pod-uid`]: [pod.uid ?? ''] }),
    },
  }
}

export function tokenIdentity(backend: Backend, token: string): Identity | undefined {
  const user = tokenUser(backend, token)
  return user && { user: user.username, groups: user.groups }
}
