import { handshakeFailure } from '../../../client/kubelet-api'
import type { CallFailure } from '../../../sim/network'

export type DialFailure = CallFailure | 'handshake'

const failureMessages: { readonly [why in CallFailure]: string } = {
  refused: 'connect: connection refused',
  timeout: 'i/o timeout',
  dropped: 'i/o timeout',
  'no route': 'connect: no route to host',
  reset: 'read: connection reset by peer',
}

/** Formats the error of Go's HTTP client for an HTTPS GET that received no response. */
export function formatGetError(address: string, path: string, why: DialFailure): string {
  return `Get "https://${address}${path}": ${formatDialError(address, why)}`
}

export function formatDialError(address: string, why: DialFailure): string {
  if (why === 'handshake') return handshakeFailure.body
  const prefix = why === 'reset' ? '' : `dial tcp ${address}: `
  return `${prefix}${failureMessages[why]}`
}
