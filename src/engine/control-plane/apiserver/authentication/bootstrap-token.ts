// Authenticates the tokens with which machines join a cluster: `TokenAuthenticator` in Kubernetes'
// plugin/pkg/auth/authenticator/token/bootstrap.
import type { Secret } from '../../../api/generated/core-v1'
import { parseTime } from '../../../api/machinery/time'
import type { Identity } from '../../../client/request'
import { decodeBase64 } from '../../../std/base64'
import { compareText } from '../../../std/go-text'
import type { TokenContext } from './service-account-token'

const tokenPattern = /^([a-z0-9]{6})\.([a-z0-9]{16})$/
const extraGroupPattern = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/

/** Undefined unless a Secret in kube-system holds the token, and allows it to authenticate. */
export function authenticateBootstrapToken(
  token: string,
  { find, now }: TokenContext,
): Identity | undefined {
  const [, id, tokenSecret] = tokenPattern.exec(token) ?? []
  if (id === undefined) return undefined
  const secret = find('secrets', 'kube-system', `bootstrap-token-${id}`) as Secret | undefined
  if (secret?.type !== 'bootstrap.kubernetes.io/token') return undefined
  if (secret.metadata.deletionTimestamp) return undefined
  const field = (key: string) => decodeBase64(secret.data?.[key] ?? '')
  if (field('token-id') !== id || field('token-secret') !== tokenSecret) return undefined
  if (field('usage-bootstrap-authentication') !== 'true') return undefined
  // A token whose expiration can't be parsed counts as expired.
  if (field('expiration') !== '' && now > (parseTime(field('expiration')) ?? 0)) return undefined
  const extraGroups = field('auth-extra-groups') === '' ? [] : field('auth-extra-groups').split(',')
  if (!extraGroups.every((group) => extraGroupPattern.test(group))) return undefined
  const groups = [...new Set(['system:bootstrappers', ...extraGroups])].sort(compareText)
  return { user: `system:bootstrap:${id}`, groups: [...groups, 'system:authenticated'] }
}
