import type { LookupAddress } from 'node:dns'
import http from 'node:http'
import https from 'node:https'
import type { LookupFunction } from 'node:net'
import { type DownloadResult, fetchLimitOf, tooLarge } from '#engine/lab/host/download'

export interface GetOptions {
  /** The addresses to connect to, which the caller has checked. Undefined resolves the name. */
  readonly addresses: readonly LookupAddress[] | undefined
  readonly signal: AbortSignal
}

export type GetResult = DownloadResult | { readonly location: string }

/** Pins a connection to checked addresses, so that a second DNS response can't replace them. */
function pinnedLookup(addresses: readonly LookupAddress[]): LookupFunction {
  return (_, { all }, callback) => {
    const [first] = addresses
    if (all || !first) callback(null, [...addresses])
    else callback(null, first.address, first.family)
  }
}

/** Sends one GET, and doesn't follow a redirect. Rejects if the connection fails or is aborted. */
export async function httpGet(url: URL, { addresses, signal }: GetOptions): Promise<GetResult> {
  const options = {
    agent: false,
    signal,
    headers: { 'user-agent': 'kubarium', accept: '*/*' },
    ...(addresses ? { lookup: pinnedLookup(addresses) } : {}),
  }
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    const client = url.protocol === 'https:' ? https : http
    client.get(url, options, resolve).on('error', reject)
  })
  const { statusCode: status = 0, headers } = response
  const bytesMax = fetchLimitOf(url.href)
  try {
    if (headers.location && status >= 300 && status < 400) return { location: headers.location }
    if (Number(headers['content-length']) > bytesMax) return tooLarge(bytesMax)
    let body = ''
    for await (const chunk of response.setEncoding('latin1')) {
      body += chunk
      if (body.length > bytesMax) return tooLarge(bytesMax)
    }
    return { status, contentType: headers['content-type'] ?? '', body }
  } finally {
    response.destroy()
  }
}
