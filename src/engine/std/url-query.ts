import { bytesOf, textOf } from './bytes'

/** Parses a URL's query like Go's `url.ParseQuery`, which skips a pair with an invalid escape. */
export function parseUrlQuery(text: string): { readonly [name: string]: string } {
  const pairs: [string, string][] = []
  for (const pair of text.split('&')) {
    const [name = '', ...rest] = pair.replaceAll('+', ' ').split('=')
    if (name === '') continue
    try {
      pairs.push([decodeURIComponent(name), decodeURIComponent(rest.join('='))])
    } catch (error) {
      if (!(error instanceof URIError)) throw error
    }
  }
  return Object.fromEntries(pairs)
}

/** Like `encodeURIComponent`, which throws on an unpaired surrogate, as in a binary argument. */
export const encodeUrlPart = (text: string): string => encodeURIComponent(textOf(bytesOf(text)))

/** Like `encodeUrlPart`, for `encodeURI`. */
export const encodeUrlPath = (text: string): string => encodeURI(textOf(bytesOf(text)))
