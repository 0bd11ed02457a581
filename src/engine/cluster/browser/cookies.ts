import { type Micros, seconds } from '../../sim/time'
import type { ParsedUrl } from '../../userland/net/url'

const cookiesMax = 180

interface Cookie {
  readonly host: string
  readonly path: string
  readonly name: string
  readonly value: string
  readonly isSecure: boolean
  readonly expiresAt: Micros
}

function splitPair(text: string): readonly [name: string, value: string] {
  const [name = '', ...value] = text.split('=')
  return [name.trim(), value.join('=').trim()]
}

const pathOf = ({ path }: ParsedUrl): string => path.split('?')[0] as string

/** Stores cookies as RFC 6265 does, but without the attributes `Domain` and `Expires`. */
export class CookieJar {
  #cookies: readonly Cookie[] = []

  store(url: ParsedUrl, setCookie: string, now: Micros): void {
    const [[name, value] = ['', ''], ...rest] = setCookie.split(';').map(splitPair)
    const attributes = new Map(rest.map(([key, text]) => [key.toLowerCase(), text]))
    const path = attributes.get('path') || pathOf(url).slice(0, pathOf(url).lastIndexOf('/'))
    const maxAge = Number.parseInt(attributes.get('max-age') ?? '', 10)
    const cookie = {
      host: url.host,
      path: path.endsWith('/') ? path : `${path}/`,
      name,
      value,
      isSecure: attributes.has('secure'),
      expiresAt: Number.isNaN(maxAge) ? Number.POSITIVE_INFINITY : now + seconds(maxAge),
    }
    const others = this.#cookies.filter(
      (old) => old.host !== url.host || old.path !== cookie.path || old.name !== name,
    )
    this.#cookies = [...others, cookie].slice(-cookiesMax)
  }

  /** Returns a request's `Cookie` header. Empty if it has none. */
  headerFor(url: ParsedUrl, now: Micros): string {
    return this.#cookies
      .filter(({ host, path }) => host === url.host && `${pathOf(url)}/`.startsWith(path))
      .filter(({ isSecure, expiresAt }) => now < expiresAt && (!isSecure || url.scheme === 'https'))
      .map(({ name, value }) => `${name}=${value}`)
      .join('; ')
  }
}
