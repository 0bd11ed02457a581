// Loads an nginx configuration: resolves `include` directives, validates the result and collects
// its `server` blocks.

import { textOf } from '../../../std/bytes'
import { globMatcher } from '../../../std/regex/glob'
import { errorText } from '../../files/errno'
import type { UserFiles } from '../../files/file-system'
import { validateBlock } from './directives'
import {
  type Directive,
  NginxConfigError,
  nestingMax,
  parseNginxConfig,
  throwConfigError,
} from './syntax'

/** An nginx `server` block, with its `listen` ports and its server names. */
export interface SiteServer {
  readonly directives: readonly Directive[]
  readonly listens: readonly Listen[]
  readonly names: readonly string[]
}

export interface Listen {
  readonly port: number
  readonly tls: boolean
  readonly isDefault: boolean
}

/** A complete, validated nginx configuration. */
export interface Site {
  readonly main: readonly Directive[]
  readonly http: readonly Directive[]
  readonly servers: readonly SiteServer[]
  readonly ports: readonly { readonly port: number; readonly tls: boolean }[]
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
  const upstreams = http.filter(({ name }) => name === 'upstream')
  for (const upstream of upstreams) {
    if (!upstream.block?.some(({ name }) => name === 'server')) {
      throwConfigError('no servers are inside upstream', upstream)
    }
  }
  const servers = http.filter(({ name }) => name === 'server').map(parseServer)
  if (!main.some(({ name }) => name === 'events')) {
    throw new NginxConfigError('no "events" section in configuration')
  }
  const ports = new Map<number, boolean>()
  for (const { listens } of servers) {
    for (const { port, tls } of listens) ports.set(port, tls || (ports.get(port) ?? false))
  }
  const upstreamNames = new Set(upstreams.map(({ args }) => args[0]))
  const hosts = [
    ...findDirectives(http, ['resolver']).flatMap((at) =>
      nameServersOf(at.args)
        .filter(isHostName)
        .map((host) => ({ host, at })),
    ),
    ...upstreams.flatMap((upstream) => upstreamHosts(upstream, http)),
    ...findDirectives(http, ['proxy_pass', 'fastcgi_pass'])
      .flatMap((at) => hostOf(at, at.args[0] as string))
      .filter(({ host }) => !upstreamNames.has(host)),
  ]
  return {
    main,
    http,
    servers,
    ports: [...ports].map(([port, tls]) => ({ port, tls })),
    hosts,
    sources,
  }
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
  return findDirectives(block, ['server']).flatMap((at) => {
    if (!at.args.includes('resolve')) return hostOf(at, at.args[0] as string)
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

export const isHostName = (host: string): boolean => !/^[\d.]*$/.test(host)

function hostOf(at: Directive, url: string) {
  if (url.includes('$') || url.includes('unix:')) return []
  const isHttpUrl = /^https?:\/\//.test(url)
  if (at.name === 'proxy_pass' && !isHttpUrl) throwConfigError('invalid URL prefix', at)
  const host = url.replace(/^\w+:\/\//, '').split(/[:/]/)[0] ?? ''
  return isHostName(host) ? [{ host, at }] : []
}

function parseServer({ block = [] }: Directive): SiteServer {
  const declaredListens = block.filter(({ name }) => name === 'listen').map(parseListen)
  const ports = new Set<number>()
  for (const [at, listen] of declaredListens) {
    // An IPv6 `listen` directive on the same port as an IPv4 one is not a duplicate.
    if (ports.has(listen.port) && !at.args[0]?.startsWith('[')) {
      throwConfigError(`a duplicate listen 0.0.0.0:${listen.port}`, at)
    }
    if (!at.args[0]?.startsWith('[')) ports.add(listen.port)
    const hasCertificate = block.some(({ name }) => name === 'ssl_certificate')
    if (listen.tls && !hasCertificate) {
      throwConfigError('no "ssl_certificate" is defined for the "listen ... ssl" directive', at)
    }
  }
  const locations = new Set<string>()
  for (const at of block) {
    if (at.name !== 'location') continue
    const key = at.args.join(' ')
    if (at.args.length === 2 && !/^(=|~|~\*|\^~)$/.test(at.args[0] as string)) {
      throwConfigError(`invalid location modifier "${at.args[0]}"`, at)
    }
    if (locations.has(key)) throwConfigError(`duplicate location "${at.args.at(-1)}"`, at)
    locations.add(key)
  }
  return {
    directives: block,
    listens:
      declaredListens.length > 0 ? declaredListens.map(([, listen]) => listen) : [defaultListen],
    names: block.filter(({ name }) => name === 'server_name').flatMap(({ args }) => args),
  }
}

const defaultListen: Listen = { port: 80, tls: false, isDefault: false }

function parseListen(at: Directive): readonly [Directive, Listen] {
  const [address = '', ...options] = at.args
  const text = /^\d+$/.test(address) ? address : (/:(\d+)$/.exec(address)?.[1] ?? '80')
  const isValidAddress =
    /^(\d+|\[[\da-f:]*\](:\d+)?|[\d.*]+(:\d+)?|localhost(:\d+)?|unix:.*)$/.test(address)
  if (!isValidAddress)
    throwConfigError(`host not found in "${address}" of the "listen" directive`, at)
  const port = Number(text)
  if (port < 1 || port > 65_535)
    throwConfigError(`invalid port in "${address}" of the "listen" directive`, at)
  const isDefault = options.includes('default_server') || options.includes('default')
  return [at, { port, tls: options.includes('ssl'), isDefault }]
}
