// Loads an nginx configuration: resolves `include` directives, validates the result and collects
// its `server` blocks.

import { textOf } from '../../../std/bytes'
import { globMatcher } from '../../../std/regex/glob'
import { errorText } from '../../files/errno'
import type { UserFiles } from '../../files/file-system'
import { validateBlock, wordsOf } from './directives'
import { type Listen, listensOf } from './listen'
import {
  type Directive,
  NginxConfigError,
  nestingMax,
  parseNginxConfig,
  throwConfigError,
} from './syntax'
import { validateVariables } from './variables'

/** An nginx `server` block, with its `listen` ports and its server names. */
export interface SiteServer {
  readonly directives: readonly Directive[]
  readonly listens: readonly Listen[]
  readonly names: readonly string[]
}

/** A complete, validated nginx configuration. */
export interface Site {
  readonly main: readonly Directive[]
  readonly http: readonly Directive[]
  readonly servers: readonly SiteServer[]
  readonly ports: readonly { readonly port: number; readonly tls: boolean }[]
  /** The ports of the `stream` block. They accept connections, but forward nothing. */
  readonly streamPorts: readonly number[]
  /**
   * The hosts that must resolve when nginx starts, each with the directive that names it.
   */
  readonly hosts: readonly { readonly host: string; readonly at: Directive }[]
  /** The addresses of `hosts`, which nginx keeps until a reload. Undefined until resolved. */
  readonly addresses?: ReadonlyMap<string, readonly string[]>
  /** All configuration files that were read, as `nginx -T` prints them. */
  readonly sources: readonly { readonly path: string; readonly text: string }[]
}

const prefixDirectory = '/etc/nginx/'

/**
 * Reads a configuration file and its includes, after the directives from `-g` in `globals`. Throws
 * `NginxConfigError` if the configuration is invalid.
 */
export function loadSite(files: UserFiles, path: string, globals: string): Site {
  const sources: { path: string; text: string }[] = []
  const main = [
    ...parseNginxConfig(globals, 'command line').map((directive) => ({ ...directive, line: 0 })),
    ...readFile(files, path, undefined, { sources, depth: 0 }),
  ]
  return buildSite(main, sources)
}

type Sources = { path: string; text: string }[]

interface IncludeContext {
  readonly sources: Sources
  /** The number of blocks and includes that enclose the directives being read. */
  readonly depth: number
}

function readFile(
  files: UserFiles,
  path: string,
  at: Directive | undefined,
  { sources, depth }: IncludeContext,
): readonly Directive[] {
  // nginx keeps every enclosing file open, so a file that includes itself runs out of descriptors.
  if (at && depth > nestingMax)
    throwConfigError(`open() "${path}" failed (24: Too many open files)`, at)
  const read = files.read(path)
  if (!read.ok) {
    const errno = { ENOENT: 2, EACCES: 13, EISDIR: 21 }[read.error as 'ENOENT'] ?? 2
    const text = `open() "${path}" failed (${errno}: ${errorText(read.error)})`
    if (at) throwConfigError(text, at)
    throw new NginxConfigError(text)
  }
  const text = textOf(read.value)
  if (!sources.some((source) => source.path === path)) sources.push({ path, text })
  return expandIncludes(files, parseNginxConfig(text, path), { sources, depth })
}

function expandIncludes(
  files: UserFiles,
  directives: readonly Directive[],
  { sources, depth }: IncludeContext,
): readonly Directive[] {
  const inner = { sources, depth: depth + 1 }
  return directives.flatMap((directive) => {
    const { name, args, block } = directive
    if (name === 'include' && args.length === 1) {
      const paths = expandGlob(files, resolveNginxPath(args[0] as string))
      return paths.flatMap((path) => readFile(files, path, directive, inner))
    }
    return block ? { ...directive, block: expandIncludes(files, block, inner) } : directive
  })
}

/** Resolves a relative path against nginx's prefix, `/etc/nginx/`. */
export function resolveNginxPath(path: string): string {
  return path.startsWith('/') ? path : prefixDirectory + path
}

/**
 * Returns the files that match a glob such as `conf.d/*.conf`. A path without wildcards is returned
 * as is.
 */
function expandGlob(files: UserFiles, path: string): readonly string[] {
  if (!/[*?[]/.test(path)) return [path]
  const slash = path.lastIndexOf('/')
  const listed = files.list(path.slice(0, slash) || '/')
  if (!listed.ok) return []
  const matches = globMatcher(path.slice(slash + 1))
  return listed.value
    .filter((name) => matches(name) && !name.startsWith('.'))
    .map((name) => `${path.slice(0, slash)}/${name}`)
}

function buildSite(main: readonly Directive[], sources: Sources): Site {
  validateBlock(main, 'main')
  const http = main.find(({ name }) => name === 'http')?.block ?? []
  const stream = main.find(({ name }) => name === 'stream')?.block ?? []
  const blocks = http.filter(({ name }) => name === 'server')
  const servers = blocks.map(parseServer)
  const hosts = [...hostsOf(http, true), ...hostsOf(stream, false)]
  validateVariables(wordsOf(http), sources.map(({ text }) => text).join('\n'))
  if (!main.some(({ name }) => name === 'events')) {
    throw new NginxConfigError('no "events" section in configuration')
  }
  const ports = new Map<number, boolean>()
  for (const { listens } of servers) {
    for (const { port, tls } of listens) ports.set(port, tls || (ports.get(port) ?? false))
  }
  for (const [port, tls] of ports) {
    const server = defaultServer({ servers }, port)
    const hasCertificate = [...http, ...server.directives].some(({ name }) =>
      /^ssl_(certificate|reject_handshake)$/.test(name),
    )
    if (!tls || hasCertificate) continue
    const text = 'no "ssl_certificate" is defined for the "listen ... ssl" directive'
    throwConfigError(text, blocks[servers.indexOf(server)] as Directive)
  }
  const streamPorts = stream
    .flatMap(({ name, block = [] }) => (name === 'server' ? listensOf(block) : []))
    .map(({ port }) => port)
  return {
    main,
    http,
    servers,
    ports: [...ports].map(([port, tls]) => ({ port, tls })),
    streamPorts: [...new Set(streamPorts)],
    hosts,
    sources,
  }
}

/** Returns the hosts that the `http` or the `stream` block needs when nginx starts. */
function hostsOf(block: readonly Directive[], isHttp: boolean): Site['hosts'] {
  const upstreams = block.filter(({ name }) => name === 'upstream')
  const upstreamNames = new Set(upstreams.map(({ args }) => args[0]))
  const passes = findDirectives(block, ['proxy_pass', 'fastcgi_pass', 'uwsgi_pass', 'grpc_pass'])
  for (const at of passes) {
    if (isHttp && at.name === 'proxy_pass' && !/^https?:\/\/|\$/i.test(at.args[0] as string))
      throwConfigError('invalid URL prefix', at)
  }
  return [
    ...findDirectives(block, ['resolver']).flatMap((at) =>
      nameServersOf(at.args)
        .filter(isHostName)
        .map((host) => ({ host, at })),
    ),
    ...upstreams.flatMap((upstream) => upstreamHosts(upstream, block)),
    ...passes.flatMap(hostOf).filter(({ host }) => !upstreamNames.has(host)),
  ]
}

function findDirectives(
  block: readonly Directive[],
  names: readonly string[],
): readonly Directive[] {
  return block.flatMap((at) =>
    names.includes(at.name) ? at : findDirectives(at.block ?? [], names),
  )
}

/** Returns the hosts of an upstream's servers, except those that it resolves at run time. */
function upstreamHosts(upstream: Directive, http: readonly Directive[]): Site['hosts'] {
  const {
    block = [],
    args: [name],
  } = upstream
  const servers = findDirectives(block, ['server'])
  if (servers.length === 0) throwConfigError('no servers are inside upstream', upstream)
  return servers.flatMap((at) => {
    if (at.args[0]?.includes('://'))
      throwConfigError(`invalid host in upstream "${at.args[0]}"`, at)
    if (!at.args.includes('resolve')) return hostOf(at)
    if (!block.some((other) => other.name === 'zone')) {
      const where = `upstream "${name}" in ${upstream.file}:${upstream.line}`
      throw new NginxConfigError(
        `resolving names at run time requires ${where} to be in shared memory`,
      )
    }
    if (![...block, ...http].some((other) => other.name === 'resolver'))
      throwConfigError(
        `no resolver defined to resolve names at run time in upstream "${name}"`,
        upstream,
      )
    return []
  })
}

/** Returns the hosts in the arguments of a `resolver` directive. */
export const nameServersOf = (args: readonly string[] = []): readonly string[] =>
  args.filter((arg) => !arg.includes('=')).map((arg) => arg.replace(/:\d+$|[[\]]/g, ''))

export const isHostName = (host: string): boolean => !/^[\d.]*$|:/.test(host)

function hostOf(at: Directive): Site['hosts'] {
  const [url = ''] = at.args
  if (/[$[]|unix:/.test(url)) return []
  const host = url.replace(/^\w+:\/\//, '').split(/[:/]/)[0] ?? ''
  return isHostName(host) ? [{ host, at }] : []
}

function parseServer({ block = [] }: Directive): SiteServer {
  const locations = new Set<string>()
  for (const at of block) {
    if (at.name !== 'location') continue
    const [modifier = '', path = modifier] = at.args
    if (at.args.length === 2 && !/^(=|~|~\*|\^~)$/.test(modifier)) {
      throwConfigError(`invalid location modifier "${modifier}"`, at)
    }
    const pass = at.block?.find(({ name }) => name === 'proxy_pass')
    const isPattern = /^[~@]/.test(modifier)
    if (isPattern && pass && /^https?:\/\/(?!unix:)[^/$]+\/[^$]*$/.test(pass.args[0] as string)) {
      throwConfigError(
        '"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, or inside "if" statement, or inside "limit_except" block',
        pass,
      )
    }
    const key = modifier === '=' ? `= ${path}` : path
    if (!isPattern && locations.has(key)) throwConfigError(`duplicate location "${path}"`, at)
    if (!isPattern) locations.add(key)
  }
  return {
    directives: block,
    listens: listensOf(block),
    names: block.filter(({ name }) => name === 'server_name').flatMap(({ args }) => args),
  }
}

/** Returns the server that handles a port's requests if no `server_name` matches. */
export function defaultServer({ servers }: Pick<Site, 'servers'>, port: number): SiteServer {
  const candidates = servers.filter(({ listens }) => listens.some((at) => at.port === port))
  const markedDefault = candidates.find(({ listens }) =>
    listens.some((at) => at.port === port && at.isDefault),
  )
  return (markedDefault ?? candidates[0]) as SiteServer
}
