// nginx's static, index and autoindex modules.

import { bytesOf } from '../../../std/bytes'
import type { Errno, FileResult } from '../../files/errno'
import { fileSize } from '../../files/extents'
import type { FileNode } from '../../files/node'
import { readAccess } from '../../files/user'
import type { HttpResponse } from '../../net/network'
import { accessTime, httpTime } from '../servers/times'
import type { Exchange } from './exchange'
import { statusPage } from './pages'
import { resolveNginxPath } from './site'

/**
 * Maps a URI to a file path, like nginx's `ngx_http_map_uri_to_path`: appends the URI to `root`, or
 * replaces the location's prefix with `alias`.
 */
export function filePath(exchange: Exchange, uri = exchange.uri): string {
  const locationDirectives = exchange.scopes.at(-1) ?? []
  const alias = locationDirectives.find((at) => at.name === 'alias')?.args[0]
  if (alias !== undefined)
    return resolveNginxPath(exchange.expand(alias)) + uri.slice(exchange.location.length)
  const root = exchange.setting('root')?.[0] ?? 'html'
  return resolveNginxPath(exchange.expand(root)) + uri
}

/** Responds with the file or the directory index that the request's URI maps to. */
export function serveStatic(exchange: Exchange): HttpResponse {
  if (exchange.uri.endsWith('/')) return serveDirectory(exchange)
  const path = filePath(exchange)
  return serveFile(exchange, path, exchange.worker.files.stat(path))
}

function fileError(exchange: Exchange, text: string, error: Errno): HttpResponse {
  exchange.logFileError(text, error)
  return statusPage(exchange, error === 'ENOENT' || error === 'ENOTDIR' ? 404 : 403)
}

function serveFile(exchange: Exchange, path: string, found: FileResult<FileNode>): HttpResponse {
  const { request, worker, uri } = exchange
  if (request.method !== 'GET' && request.method !== 'HEAD') return statusPage(exchange, 405)
  const failure = `open() "${path}" failed`
  if (!found.ok) return fileError(exchange, failure, found.error)
  if (found.value.type === 'folder') {
    if (!worker.files.canAccess(path, readAccess)) return fileError(exchange, failure, 'EACCES')
    return statusPage(exchange, 301, { Location: `${origin(exchange)}${uri}/` })
  }
  const read = worker.files.read(path)
  if (!read.ok) return fileError(exchange, failure, read.error)
  const { modified } = found.value
  const seconds = Math.floor(modified / 1_000_000)
  return {
    status: 200,
    headers: {
      'Content-Type': contentTypeOf(exchange, uri),
      'Last-Modified': httpTime(modified),
      ETag: `"${seconds.toString(16)}-${read.value.length.toString(16)}"`,
      'Accept-Ranges': 'bytes',
    },
    body: read.value,
  }
}

/** Returns the request's origin, such as `http://host:8080`, for redirects. Empty if they are relative. */
export function origin(exchange: Exchange): string {
  if (exchange.setting('absolute_redirect')?.[0] === 'off') return ''
  const isDefaultPort = exchange.port === (exchange.request.tls === undefined ? 80 : 443)
  const port =
    isDefaultPort || exchange.setting('port_in_redirect')?.[0] === 'off' ? '' : `:${exchange.port}`
  return `${exchange.variable('scheme')}://${exchange.variable('host')}${port}`
}

export function contentTypeOf(exchange: Exchange, uri: string): string {
  const charset = exchange.setting('charset')?.[0]
  const type =
    configuredType(exchange, uri) ?? exchange.setting('default_type')?.[0] ?? 'text/plain'
  return charset && type.startsWith('text/') ? `${type}; charset=${charset}` : type
}

/** The types that nginx knows if its configuration doesn't include `mime.types`. */
const builtInTypes = [
  { name: 'text/html', args: ['html'] },
  { name: 'image/gif', args: ['gif'] },
  { name: 'image/jpeg', args: ['jpg'] },
]

/** Undefined if no `types` block has the URI's extension. */
function configuredType(exchange: Exchange, uri: string): string | undefined {
  const extension = /\.(\w+)$/.exec(uri)?.[1]?.toLowerCase()
  if (!extension) return undefined
  const blocks = exchange.settings('types')
  const types = blocks.length > 0 ? blocks.flatMap(({ block = [] }) => block) : builtInTypes
  return types.findLast(({ args }) => args.includes(extension))?.name
}

function serveDirectory(exchange: Exchange): HttpResponse {
  const { worker, uri } = exchange
  const path = filePath(exchange)
  for (const name of exchange.setting('index') ?? ['index.html']) {
    const file = exchange.expand(name)
    const target = file.startsWith('/') ? file : uri + file
    const indexPath = filePath(exchange, target)
    const found = worker.files.stat(indexPath)
    if (!found.ok) {
      if (found.error === 'ENOENT' && worker.files.exists(path)) continue
      const problem = found.error === 'EACCES' ? 'forbidden' : 'not found'
      return fileError(exchange, `"${indexPath}" is ${problem}`, found.error)
    }
    if (target === uri) {
      exchange.logError('rewrite or internal redirection cycle')
      return statusPage(exchange, 500)
    }
    exchange.uri = target
    return target.endsWith('/') ? serveDirectory(exchange) : serveFile(exchange, indexPath, found)
  }
  if (exchange.setting('autoindex')?.[0] !== 'on') {
    exchange.logError(`directory index of "${path}" is forbidden`)
    return statusPage(exchange, 403)
  }
  const listed = worker.files.list(path)
  if (!listed.ok)
    return fileError(exchange, `opendir() "${path.slice(0, -1)}" failed`, listed.error)
  return {
    status: 200,
    headers: { 'Content-Type': 'text/html' },
    body: bytesOf(renderAutoindex(exchange, path, listed.value)),
  }
}

function renderAutoindex(exchange: Exchange, path: string, names: readonly string[]): string {
  const rows = names.map((name) => {
    const found = exchange.worker.files.stat(`${path}${name}`)
    const node = found.ok ? found.value : undefined
    const isDirectory = node?.type === 'folder'
    const label = name + (isDirectory ? '/' : '')
    const [day = '', clock = ''] = accessTime(node?.modified ?? 0).split(/:(.*)/)
    const time = `${day.replaceAll('/', '-')} ${clock.slice(0, 5)}`
    const size = node?.type === 'file' ? String(fileSize(node)) : '-'
    return `<a href="${label}">${label}</a>${' '.repeat(Math.max(1, 51 - label.length))}${time}${size.padStart(20)}`
  })
  const title = `Index of ${exchange.uri}`
  return [
    `<html>\r\n<head><title>${title}</title></head>\r\n<body>`,
    `<h1>${title}</h1><hr><pre><a href="../">../</a>`,
    ...rows,
    '</pre><hr></body>\r\n</html>\r\n',
  ].join('\r\n')
}
