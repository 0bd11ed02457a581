import { bytesOf } from '../../files/bytes'
import type { UserFiles } from '../../files/file-system'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { goNotFound, pathOf, textAnswer } from './http'
import { mimeType } from './mime'
import { httpTime } from './times'

/** Creates a handler that serves a directory, like Go's `http.FileServer`. */
export function fileServer(files: UserFiles, root: string) {
  return (request: HttpRequest): HttpResponse => {
    const path = pathOf(request)
    const full = `${root}${path}`.replace(/\/+/g, '/')
    if (path.endsWith('/index.html')) return textAnswer('', 301, { Location: './' })
    const found = files.stat(full.replace(/(.)\/$/, '$1'))
    if (!found.ok) return found.error === 'EACCES' ? textAnswer('403 Forbidden\n', 403) : goNotFound
    if (found.value.type !== 'folder') {
      const read = files.read(full)
      return read.ok
        ? fileAnswer(path, read.value, found.value.modified)
        : textAnswer('403 Forbidden\n', 403)
    }
    if (!path.endsWith('/')) return textAnswer('', 301, { Location: `${path.split('/').at(-1)}/` })
    const index = files.read(`${full}index.html`)
    if (index.ok) return fileAnswer('index.html', index.value, found.value.modified)
    const listed = files.list(full)
    const names = (listed.ok ? listed.value : []).map((name) => {
      const node = files.stat(`${full}${name}`)
      return name + (node.ok && node.value.type === 'folder' ? '/' : '')
    })
    const lines = names.map((name) => `<a href="${encodeURI(name)}">${name}</a>\n`)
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

function fileAnswer(name: string, body: string, modified: number): HttpResponse {
  const type = mimeType(name)
  const text = type === undefined || type.startsWith('text/') ? '; charset=utf-8' : ''
  const headers = {
    'Accept-Ranges': 'bytes',
    'Content-Length': String(body.length),
    'Content-Type': `${type ?? 'text/plain'}${text}`,
    'Last-Modified': httpTime(modified),
  }
  return { status: 200, headers, body }
}
