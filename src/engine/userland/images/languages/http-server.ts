import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { encodeUrlPath } from '../../../std/url-query'
import { boundAddress } from '../../net/bind-address'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { bindsLoopback } from '../servers/bind-options'
import { pathOf } from '../servers/http'
import { mimeType } from '../servers/mime'
import { Server, simulateStartup } from '../servers/server'
import { accessTime, httpTime } from '../servers/times'

/**
 * Python's `http.server` module, as in `python3 -m http.server 8000`: serves the working directory.
 */
export function* pythonHttpServer(process: Process, args: readonly string[]): Task<number> {
  const { computer, files } = process
  const flagValue = (...names: readonly string[]) =>
    args[args.findIndex((arg) => names.includes(arg)) + 1]
  const hasFlag = (...names: readonly string[]) => args.some((arg) => names.includes(arg))
  const port = Number(args.find((arg) => /^\d+$/.test(arg)) ?? 8000)
  if (hasFlag('-d', '--directory')) files.cwd = flagValue('-d', '--directory') ?? files.cwd
  yield* simulateStartup(process, 12, 150)
  const server = new Server(process)
  const isBound = server.listen(port, {
    name: 'python3',
    connectionRequestsMax: 1,
    http: (request, from) => {
      const path = pathOf(request)
      const response = servePath(process, request.method, path)
      const time = accessTime(computer.now()).replace(/:(\d\d:\d\d:\d\d) .*/, ' $1')
      const log = (text: string) => server.printError(`${from} - - [${time}] ${text}\n`)
      if (response.status === 404) log('code 404, message File not found')
      log(`"${request.method} ${request.path} HTTP/1.1" ${response.status} -`)
      const headers = {
        Server: 'SimpleHTTP/0.6 Python/3.13.7',
        Date: httpTime(computer.now()),
        ...response.headers,
      }
      return { ...response, headers, body: request.method === 'HEAD' ? '' : response.body }
    },
  })
  if (!isBound) {
    yield* process.errors.write('OSError: [Errno 98] Address already in use\n')
    return 1
  }
  // Python buffers stdout unless it is a terminal or `PYTHONUNBUFFERED` is set, so the startup
  // message usually doesn't reach the container's log.
  const isUnbuffered =
    process.terminal !== undefined || (process.variables.get('PYTHONUNBUFFERED') ?? '') !== ''
  const host = boundAddress(bindsLoopback(process, port))
  if (isUnbuffered)
    yield* process.print(`Serving HTTP on ${host} port ${port} (http://${host}:${port}/) ...\n`)
  process.handle('INT', () => {
    server.print('\nKeyboard interrupt received, exiting.\n')
    server.exit(0)
  })
  return yield* server.run()
}

function servePath({ files }: Process, method: string, path: string): HttpResponse {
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
  if (found.value.type !== 'folder') return fileResponse(path, files.read(local))
  if (!path.endsWith('/'))
    return { status: 301, headers: { Location: `${path}/`, 'Content-Length': '0' }, body: '' }
  const index = files.read(`${local}index.html`)
  if (files.exists(`${local}index.html`)) return fileResponse('index.html', index)
  const listed = files.list(local)
  if (!listed.ok)
    return errorPage(404, 'No permission to list directory', 'Nothing matches the given URI.')
  const names = listed.value.map((name) => {
    const node = files.stat(`${local}${name}`)
    const label = name + (node.ok && node.value.type === 'folder' ? '/' : '')
    return `<li><a href="${encodeUrlPath(label)}">${label}</a></li>\n`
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

function fileResponse(name: string, read: ReturnType<Process['files']['read']>): HttpResponse {
  if (!read.ok) return errorPage(404, 'File not found', 'Nothing matches the given URI.')
  const headers = {
    'Content-type': mimeType(name) ?? 'application/octet-stream',
    'Content-Length': String(read.value.length),
  }
  return { status: 200, headers, body: read.value }
}

function errorPage(status: number, message: string, explanation: string): HttpResponse {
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
        <p>Error code explanation: ${status} - ${explanation}</p>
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
