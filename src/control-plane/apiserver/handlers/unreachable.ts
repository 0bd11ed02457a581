import type { CallFailure } from '../../../sim/network'

const failureTexts: { readonly [why in CallFailure]: string } = {
  refused: 'connect: connection refused',
  timeout: 'i/o timeout',
  'no route': 'connect: no route to host',
  reset: 'read: connection reset by peer',
}

/** Formats the error of Go's HTTP client for an HTTPS GET that received no response. */
export function getFailure(address: string, path: string, why: CallFailure): string {
  return `Get "https://${address}${path}": ${dialFailure(address, why)}`
}

export function dialFailure(address: string, why: CallFailure): string {
  const dialled = why === 'reset' ? '' : `dial tcp ${address}: `
  return `${dialled}${failureTexts[why]}`
}
