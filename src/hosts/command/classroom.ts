// `kubarium --host ADDRESS`: serves the built page to other computers, without the API or the
// kubectl bridge.
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import type { DownloadMirror } from '../worker/download/route'
import { UsageError } from './command-line'
import { handleMirrorRequest, isForMirror, mirrorMeta } from './download/mirror-route'
import { joinHostPort, listen } from './listen'
import { type Meta, pageWithMeta } from './page-with-meta'

type Interfaces = ReturnType<typeof os.networkInterfaces>

/** Returns the URLs at which other computers can reach a server bound to this address. */
export function networkUrls({ address, port }: AddressInfo, interfaces: Interfaces): string[] {
  const isBound = (info: os.NetworkInterfaceInfo) =>
    address === '::' ||
    address === info.address ||
    (address === '0.0.0.0' && info.family === 'IPv4')
  return (
    Object.values(interfaces)
      .flatMap((addresses) => addresses ?? [])
      // A link-local IPv6 address needs a zone, which browsers don't accept in a URL.
      .filter((info) => isBound(info) && !info.internal && !info.scopeid)
      .map((info) => `http://${joinHostPort(info.address, port)}`)
  )
}

/** Creates a server for the page's files, the mirrors, and the archives of workshops. */
export function createPageServer(
  dist: string,
  mirrors: readonly DownloadMirror[],
  {
    meta,
    archives,
  }: { readonly meta?: Meta; readonly archives?: ReadonlyMap<string, Buffer> } = {},
): Server {
  const files = pageWithMeta(dist, { ...mirrorMeta(mirrors), ...meta })
  return createServer((request, response) => {
    const [, archive] =
      [...(archives ?? [])].find(([name]) => request.url === encodeURI(`/${name}`)) ?? []
    if (archive) response.writeHead(200, { 'content-type': 'application/zip' }).end(archive)
    else if (mirrors.length > 0 && isForMirror(request))
      void handleMirrorRequest(mirrors, request, response)
    else files(request, response)
  })
}

/** Listens on the value of `--host`, and returns the URL. Throws a `UsageError` if it is no address. */
export function listenOnHost(server: Server, host: string, port: number): Promise<string> {
  if (!/^[\w.:%[\]-]+$/.test(host) || /^[^:]*:\d*$|\]:/.test(host)) {
    throw new UsageError(`--host must be an address or a name, such as 0.0.0.0, not "${host}"`)
  }
  return listen(server, port, host.replace(/^\[(.*)\]$/, '$1'))
}

interface ClassroomOptions {
  readonly host: string
  readonly port: number
  readonly mirrors: readonly DownloadMirror[]
}

/** Serves the page, prints the URLs to hand out, and returns the URL to open on this computer. */
export async function serveClassroom(
  dist: string,
  { host, port, mirrors }: ClassroomOptions,
): Promise<string> {
  const server = createPageServer(dist, mirrors)
  const url = await listenOnHost(server, host, port)
  const urls = networkUrls(server.address() as AddressInfo, os.networkInterfaces())
  if (urls.length === 0) {
    console.log(`Kubarium serves the page at ${url}`)
    console.log('  No other computer can reach it: join a network, and use --host 0.0.0.0.')
  } else {
    console.log('Kubarium serves the page to your network. Hand out this address:')
    console.log(`  ${urls.join('\n  or ')}`)
    console.log('Open it yourself too, so that the links you copy work for others.')
  }
  console.log('Only static files are served: no API, and no kubectl from outside the page.')
  for (const { target } of mirrors) console.log(`Your network can also read the mirror ${target}.`)
  return urls[0] ?? url
}
