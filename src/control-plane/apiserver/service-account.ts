import type { Identity } from '../../client/request'
import { seconds } from '../../sim/time'
import type { Backend } from './handlers/backend'
import { verifyToken } from './jwt'
import { storagePrefix } from './storage/keys'

/**
 * The issuer and audience of service account tokens: kubeadm's default `--service-account-issuer`.
 */
export const tokenIssuer = 'https://kubernetes.default.svc.cluster.local'

/** An authenticated service account, as a TokenReview's `status.user` reports it. */
export interface TokenUser {
  readonly username: string
  readonly uid: string
  readonly groups: readonly string[]
  readonly extra: { readonly [name: string]: readonly string[] }
}

/**
 * Authenticates a service account token, like upstream's `JWTTokenAuthenticator`. Undefined if this
 * cluster did not sign the token, it has expired or is for another audience, or its service account
 * or bound pod has been deleted.
 */
export function authenticateServiceAccount(backend: Backend, token: string): TokenUser | undefined {
  const claims = verifyToken(token, backend.accountSecret)
  const now = backend.env.clock.wall()
  if (!claims || now >= seconds(claims.exp) || !claims.aud.includes(tokenIssuer)) return undefined
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io']
  const account = backend.cache
    .resource('/registry/serviceaccounts/')
    .objects.get(namespace, serviceaccount.name)
  if (account?.metadata.uid !== serviceaccount.uid) return undefined
  if (pod) {
    const found = backend.cache.resource(storagePrefix('', 'pods')).objects.get(namespace, pod.name)
    if (found?.metadata.uid !== pod.uid) return undefined
  }
  const extraPrefix = 'authentication.kubernetes.io'
  return {
    username: claims.sub,
    uid: serviceaccount.uid ?? '',
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
    extra: {
      [`${extraPrefix}/credential-id`]: [`JTI=${claims.jti}`],
      ...(node && {
        [`${extraPrefix}/node-name`]: [node.name],
        [`${extraPrefix}/node-uid`]: [node.uid ?? ''],
      }),
      ...(pod && {
        [`${extraPrefix}/pod-name`]: [pod.name],
        [`${extraPrefix}/pod-uid`]: [pod.uid ?? ''],
      }),
    },
  }
}

export function tokenIdentity(backend: Backend, token: string): Identity | undefined {
  const user = authenticateServiceAccount(backend, token)
  return user && { user: user.username, groups: user.groups }
}
