import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { groupBy } from '../../../std/group-by'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { parseKnownOptions, reportGap } from '../../shell/options'
import type { Process, Program } from '../../shell/process'
import { fileServer } from '../servers/file-server'
import { Server, simulateStartup } from '../servers/server'
import { caddyfileGaps, hostNameGaps } from './support'

const table = { short: 'a:c:', long: { adapter: 'a', config: 'c' }, ignored: 'a=caddyfile' }

/** A block of a Caddyfile, at one of its addresses. */
interface Site {
  /** The address's host name, which may begin with `*.`. Empty if the site accepts every host. */
  readonly host: string
  readonly port: number
  readonly root: string
  /** The body from the site's `respond` directive. Undefined if the site has no such directive. */
  readonly text: string | undefined
  readonly status: number
  /**
   * The address from the site's `reverse_proxy` directive. Undefined if the site has no such
   * directive.
   */
  readonly upstream: string | undefined
}

/**
 * Parses the sites of a Caddyfile, such as `:80 { root * /usr/share/caddy }`. Only `root`,
 * `respond` and `reverse_proxy` are supported.
 */
function parseCaddyfile(text: string): readonly Site[] {
  const uncommented = text.replace(/#.*$/gm, '')
  const blocks = [...uncommented.matchAll(/^([^\s{][^{\n]*)\{([\s\S]*?)^\}/gm)]
  const singleSite: readonly (readonly [string, string])[] = [
    [uncommented.trim().split('\n')[0] ?? ':80', uncommented],
  ]
  const found = blocks.map(([, address = '', body = '']) => [address, body] as const)
  // A snippet or a named route, such as `(headers) { … }`, isn't a site.
  const sites = found.filter(([addresses]) => !/^&?\(/.test(addresses))
  return (sites.length > 0 ? sites : singleSite).flatMap(([addresses, body]) => {
    const respond = /respond\s+(?:\S*\/\S*\s+)?"((?:[^"\\]|\\.)*)"(?:\s+(\d{3}))?/.exec(body)
    return (addresses.match(/[^\s,]+/g) ?? ['']).map((address) => ({
      host: /^(?:https?:\/\/)?([\w.*-]*)/.exec(address)?.[1]?.toLowerCase() ?? '',
      port: Number(/:(\d+)/.exec(address)?.[1] ?? (address.startsWith('https:') ? 443 : 80)),
      root: /root\s+(?:\*\s+)?(\S+)/.exec(body)?.[1] ?? '/usr/share/caddy',
      text: respond?.[1]?.replaceAll('\\n', '\n'),
      status: Number(respond?.[2] ?? 200),
      upstream: /reverse_proxy\s+(?:\/\S*\s+)?(\S+)/.exec(body)?.[1],
    }))
  })
}

/** Creates the `caddy` program: a web server that is configured by a Caddyfile. */
export function caddyOf(version: string): Program {
  return function* (process) {
    const { files, computer } = process
    const options = yield* parseKnownOptions(process, table)
    if (typeof options === 'number') return options
    const [command = 'run'] = options.operands
    if (command === 'version') {
      yield* process.print(`v${version}\n`)
      return 0
    }
    if (command !== 'run') yield* reportGap(process, ignoredGap('program', `caddy ${command}`))
    const path = options.value('c') ?? '/etc/caddy/Caddyfile'
    const read = files.read(path)
    const log = (level: string, logger: string, text: string) => {
      const ts = (computer.now() / 1_000_000).toFixed(6)
      return `${JSON.stringify({ level, ts: Number(ts), logger, msg: text })}\n`
    }
    if (!read.ok) {
      yield* process.errors.write(
        `Error: reading config from file: open ${path}: no such file or directory\n`,
      )
      return 1
    }
    yield* simulateStartup(process, 12, 60)
    yield* process.errors.write(log('info', '', 'using config from file'))
    const caddyfile = textOf(read.value)
    const sites = parseCaddyfile(caddyfile)
    for (const gap of [...caddyfileGaps(caddyfile), ...hostNameGaps(sites)]) {
      yield* process.errors.write(log('warn', '', process.computer.recordGap(gap)))
    }
    const server = new Server(process)
    for (const [port, onPort] of groupBy(sites, (site) => site.port)) {
      const isBound = server.listen(port, {
        name: 'caddy',
        http: (request) => serveSite(process, siteFor(onPort, request), request),
      })
      if (isBound) continue
      yield* process.errors.write(
        `Error: loading initial config: loading new config: http app module: start: listening on :${port}: listen tcp :${port}: bind: address already in use\n`,
      )
      server.close()
      return 1
    }
    yield* process.errors.write(log('info', '', 'serving initial configuration'))
    server.finishOnSignal(['TERM', 'INT'], 0, 20, () =>
      server.printError(log('info', '', 'shutting down apps, then terminating')),
    )
    return yield* server.run()
  }
}

/** Chooses among the sites of one port. If none accepts the request's host, the first responds. */
function siteFor(sites: readonly Site[], { headers }: HttpRequest): Site {
  const host = (headers.host ?? '').replace(/:\d+$/, '').toLowerCase()
  const named = (name: string) => sites.find((site) => site.host === name)
  return named(host) ?? named(host.replace(/^[^.]+/, '*')) ?? named('') ?? (sites[0] as Site)
}

function serveSite({ files, computer }: Process, site: Site, request: HttpRequest) {
  const withServerHeader = (response: HttpResponse): HttpResponse => ({
    ...response,
    headers: { ...response.headers, Server: 'Caddy' },
  })
  if (site.text !== undefined)
    return withServerHeader({
      status: site.status,
      headers: { 'Content-Type': 'text/plain; charset=utf-8' },
      body: site.text,
    })
  if (site.upstream === undefined) {
    const response = fileServer(files, site.root)(request)
    // Caddy's file server responds to a missing file with an empty 404.
    return withServerHeader(response.status === 404 ? { status: 404, body: '' } : response)
  }
  const [host = '', port] = site.upstream.replace(/^https?:\/\//, '').split(':')
  const proxied = new Future<HttpResponse>()
  computer.network.http(host, Number(port ?? 80), request, seconds(30)).onDone((outcome) => {
    proxied.resolve(withServerHeader(outcome.ok ? outcome.value : { status: 502, body: '' }))
  })
  return proxied
}
