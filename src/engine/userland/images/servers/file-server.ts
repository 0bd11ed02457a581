import { bytesOf } from '../../../std/bytes'
import { encodeUrlPath } from '../../../std/url-query'
import type { UserFiles } from '../../files/file-system'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { goNotFound, pathOf, sniffTextType, textResponse } from './http'
import { mimeType } from './mime'
import { httpTime } from './times'

/** Creates a handler that serves a directory, like Go's `http.FileServer`. */
export function fileServer(files: UserFiles, root: string) {
  return (request: HttpRequest): HttpResponse => {
    const path = pathOf(request)
    const fullPath = `${root}${path}`.replace(/\/+/g, '/')
    if (path.endsWith('/index.html')) return textResponse('', 301, { Location: './' })
    const found = files.stat(fullPath.replace(/(.)\/$/, '$1'))
    if (!found.ok)
      return found.error === 'EACCES' ? textResponse('403 Forbidden\n', 403) : goNotFound
    if (found.value.type !== 'folder') {
      const read = files.read(fullPath)
      return read.ok
        ? fileResponse(path, read.value, found.value.modified)
        : textResponse('403 Forbidden\n', 403)
    }
    if (!path.endsWith('/'))
      return textResponse('', 301, { Location: `${path.split('/').at(-1)}/` })
    const index = files.read(`${fullPath}index.html`)
    if (index.ok) return fileResponse('index.html', index.value, found.value.modified)
    const listed = files.list(fullPath)
    if (!listed.ok) return textResponse('403 Forbidden\n', 403)
    const names = listed.value.map((name) => {
      const node = files.stat(`${fullPath}${name}`)
      return name + (node.ok && node.value.type === 'folder' ? '/' : '')
    })
    const lines = names.map((name) => `<a href="${encodeUrlPath(name)}">${name}</a>\n`)
    const headers = { 'Content-Type': 'text/html; charset=utf-8' }
    return {
      status: 200,
      headers,
      body: bytesOf(
        `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${lines.join('')}</pre>\n`,
      ),
    }
  }
}

function fileResponse(name: string, body: string, modified: number): HttpResponse {
  const type = mimeType(name)
  const charset = type?.startsWith('text/') ? '; charset=utf-8' : ''
  const headers = {
    'Accept-Ranges': 'bytes',
    'Content-Length': String(body.length),
    'Content-Type': type ? type + charset : sniffTextType(body),
    'Last-Modified': httpTime(modified),
  }
  return { status: 200, headers, body }
}
