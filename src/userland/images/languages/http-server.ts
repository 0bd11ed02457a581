import type { Task } from '../../../sim/task'
import { bytesOf } from '../../files/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { pathOf } from '../servers/http'
import { mimeType } from '../servers/mime'
import { begin, Server } from '../servers/server'
import { accessTime, httpTime } from '../servers/times'

/**
 * Python's `http.server` module, as in `python3 -m http.server 8000`: serves the working directory.
 */
export function* fileServerOfPython(process: Process, args: readonly string[]): Task<number> {
  const { computer, files } = process
  const value = (...names: readonly string[]) =>
    args[args.findIndex((arg) => names.includes(arg)) + 1]
  const has = (...names: readonly string[]) => args.some((arg) => names.includes(arg))
  const port = Number(args.find((arg) => /^\d+$/.test(arg)) ?? 8000)
  if (has('-d', '--directory')) files.cwd = value('-d', '--directory') ?? files.cwd
  yield* begin(process, 12, 150)
  const server = new Server(process)
  const isFree = server.listen(port, {
    name: 'python3',
    http: (request, from) => {
      const path = pathOf(request)
      const answer = answerFor(process, request.method, path)
      const time = accessTime(computer.now()).replace(/:(\d\d:\d\d:\d\d) .*/, ' $1')
      const line = (text: string) => server.complain(`${from} - - [${time}] ${text}\n`)
      if (answer.status === 404) line('code 404, message File not found')
      line(`"${request.method} ${request.path} HTTP/1.1" ${answer.status} -`)
      const headers = {
        Server: 'SimpleHTTP/0.6 Python/3.13.7',
        Date: httpTime(computer.now()),
        ...answer.headers,
      }
      return { ...answer, headers, body: request.method === 'HEAD' ? '' : answer.body }
    },
  })
  if (!isFree) {
    yield* process.errors.write('OSError: [Errno 98] Address already in use\n')
    return 1
  }
  // Python buffers stdout unless it is a terminal or `PYTHONUNBUFFERED` is set, so the startup
  // message usually doesn't reach the container's log.
  const isSeen =
    process.terminal !== undefined || (process.variables.get('PYTHONUNBUFFERED') ?? '') !== ''
  if (isSeen)
    yield* process.print(`Serving HTTP on 0.0.0.0 port ${port} (http://0.0.0.0:${port}/) ...\n`)
  process.handle('INT', () => {
    server.print('\nKeyboard interrupt received, exiting.\n')
    server.end(0)
  })
  return yield* server.run()
}

function answerFor({ files }: Process, method: string, path: string): HttpResponse {
  if (method !== 'GET' && method !== 'HEAD') {
    return errorPage(
      501,
      `Unsupported method ('${method}')`,
      'Server does not support this operation.',
    )
  }
  const local = `.${path}`
  const found = files.stat(local.replace(/(.)\/$/, '$1'))
  if (!found.ok) return errorPage(404, 'File not found', 'Nothing matches the given URI.')
  if (found.value.type !== 'folder') return fileAnswer(path, files.read(local))
  if (!path.endsWith('/'))
    return { status: 301, headers: { Location: `${path}/`, 'Content-Length': '0' }, body: '' }
  const index = files.read(`${local}index.html`)
  if (index.ok) return fileAnswer('index.html', index)
  const listed = files.list(local)
  const names = (listed.ok ? listed.value : []).map((name) => {
    const node = files.stat(`${local}${name}`)
    const shown = name + (node.ok && node.value.type === 'folder' ? '/' : '')
    return `<li><a href="${encodeURI(shown)}">${shown}</a></li>\n`
  })
  const title = `Directory listing for ${path}`
  const body = bytesOf(
    `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n<hr>\n<ul>\n${names.join('')}</ul>\n<hr>\n</body>\n</html>\n`,
  )
  return {
    status: 200,
    headers: { 'Content-type': 'text/html; charset=utf-8', 'Content-Length': String(body.length) },
    body,
  }
}

function fileAnswer(name: string, read: ReturnType<Process['files']['read']>): HttpResponse {
  if (!read.ok) return errorPage(404, 'File not found', 'Nothing matches the given URI.')
  const headers = {
    'Content-type': mimeType(name) ?? 'application/octet-stream',
    'Content-Length': String(read.value.length),
  }
  return { status: 200, headers, body: read.value }
}

function errorPage(status: number, message: string, why: string): HttpResponse {
  const body = `<!DOCTYPE HTML>
<html lang="en">
    <head>
        <meta charset="utf-8">
        <title>Error response</title>
    </head>
    <body>
        <h1>Error response</h1>
        <p>Error code: ${status}</p>
        <p>Message: ${message}.</p>
        <p>Error code explanation: ${status} - ${why}</p>
    </body>
</html>
`
  const headers = {
    Connection: 'close',
    'Content-Type': 'text/html;charset=utf-8',
    'Content-Length': String(body.length),
  }
  return { status, headers, body }
}
