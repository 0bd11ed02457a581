// The JSON Web Tokens of podinfo's `/token`. Their signature is a plain hash, so it isn't secret.

import { sha256Of } from '../../../api/pki/signature'
import { type Micros, seconds } from '../../../sim/time'
import { decodeBase64Url, encodeBase64Url } from '../../../std/base64'
import { tryDecode } from '../servers/data-files'

interface Claims {
  readonly name: string
  readonly expiresAt: Micros
}

const sign = (content: string) => `${content}.${encodeBase64Url(sha256Of(content))}`

export function issueToken({ name, expiresAt }: Claims): string {
  const payload = { name, iss: 'podinfo', exp: Math.floor(expiresAt / seconds(1)) }
  const parts = [{ alg: 'HS256', typ: 'JWT' }, payload]
  return sign(parts.map((part) => encodeBase64Url(JSON.stringify(part))).join('.'))
}

/** Returns a token's claims, or the error of Go's jwt package. */
export function verifyToken(token: string, now: Micros): Claims | string {
  const [header, payload = ''] = token.split('.')
  const claims = tryDecode(decodeBase64Url(payload) ?? '', (text): Claims => {
    const { name, exp } = JSON.parse(text) as { name: string; exp: number }
    return { name, expiresAt: seconds(Number(exp) || 0) }
  })
  if (!claims || sign(`${header}.${payload}`) !== token) return 'signature is invalid'
  return claims.expiresAt > now ? claims : 'token is expired'
}
