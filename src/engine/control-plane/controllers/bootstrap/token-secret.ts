// The fields of a bootstrap token's Secret. Upstream's pkg/controller/bootstrap/util.go.
import type { Secret } from '../../../api/generated/core-v1'
import { parseTime } from '../../../api/machinery/time'
import { type BootstrapToken, bootstrapTokenType } from '../../../api/pki/cluster-info'
import type { Micros } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'

const fieldOf = ({ data }: Secret, key: string): string => decodeBase64(data?.[key] ?? '')

export const isTokenSecret = ({ type, metadata }: Secret): boolean =>
  type === bootstrapTokenType && metadata.namespace === 'kube-system'

/** The time at which a token expires, or 0 if it is malformed. Undefined if it never expires. */
export function expirationOf(secret: Secret): Micros | undefined {
  const text = fieldOf(secret, 'expiration')
  return text === '' ? undefined : (parseTime(text) ?? 0)
}

/** Returns the token of a Secret. Undefined unless the token is valid and may sign. */
export function signingTokenOf(secret: Secret, now: Micros): BootstrapToken | undefined {
  const token = { id: fieldOf(secret, 'token-id'), secret: fieldOf(secret, 'token-secret') }
  const isComplete = secret.metadata.name === `bootstrap-token-${token.id}` && token.secret !== ''
  const maySign = fieldOf(secret, 'usage-bootstrap-signing') === 'true'
  return isComplete && maySign && now < (expirationOf(secret) ?? now + 1) ? token : undefined
}
