import { Future, type Task, wait } from '../../../../sim/task'
import { absolute } from '../../../files/walk'
import { isLoopbackList } from '../../../net/bind-address'
import type { HttpResponse } from '../../../net/network'
import { parseOptions } from '../../options'
import type { Process } from '../../process'

const rules = {
  short: 'ifvp:u:r:e:d:m:h:c:',
  ignored: 'i u r e d m c',
  operandsMax: 0,
  usage: `[-ifv[v]] [-c CONFFILE] [-p [IP:]PORT] [-u USER[:GRP]] [-r REALM] [-h HOME]
or httpd -d/-e/-m STRING

Listen for incoming HTTP requests`,
}

const mimeTypes: { readonly [extension: string]: string } = {
  css: 'text/css',
  gif: 'image/gif',
  htm: 'text/html',
  html: 'text/html',
  jpeg: 'image/jpeg',
  jpg: 'image/jpeg',
  js: 'text/javascript',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain',
}

function errorPage(status: number, title: string, text: string): HttpResponse {
  const body = `<HTML><HEAD><TITLE>${status} ${title}</TITLE></HEAD>\n<BODY><H1>${status} ${title}</H1>\n${text}\n</BODY></HTML>\n`
  return { status, headers: { 'Content-type': 'text/html', Connection: 'close' }, body }
}

/**
 * Busybox's `httpd`, which serves the files of the directory given by `-h`, or of the working
 * directory.
 */
export function* httpd(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { network } = process.computer
  const port = Number(/\d+$/.exec(options.value('p') ?? '80')?.[0])
  const files = process.files.copy()
  files.cwd = absolute(files.cwd, options.value('h') ?? '.')
  const program = function* (server: Process): Task<number> {
    const isListening = network.listen(port, server.pid, {
      name: 'httpd',
      isLoopbackOnly: isLoopbackList(options.value('p')),
      connectionRequestsMax: 1,
      http: ({ path }, from) => {
        const response = serve(path)
        const log = (text: string) => server.errors.write(`[::ffff:${from}]: ${text}\n`).next()
        const verbosity = options.entries.filter(({ name }) => name === 'v').length
        if (verbosity > 1) log(`url:${path}`)
        if (verbosity > 0) log(`response:${response.status}`)
        return response
      },
    })
    if (!isListening) {
      yield* process.reportError('bind: Address in use')
      return 1
    }
    const exited = new Future<number>()
    server.handle('TERM', () => exited.resolve(0))
    server.handle('INT', () => exited.resolve(0))
    try {
      return yield* wait(exited)
    } finally {
      network.close(port)
    }
  }
  const serve = (target: string): HttpResponse => {
    const path = decodeSpaces(target.split('?')[0] ?? '/')
    const filePath = `.${path}${path.endsWith('/') ? 'index.html' : ''}`
    const found = files.stat(filePath)
    if (found.ok && found.value.type === 'folder')
      return { status: 302, headers: { Location: `${path}/` }, body: '' }
    const content = files.read(filePath)
    if (!content.ok) return errorPage(404, 'Not Found', 'The requested URL was not found')
    const type = mimeTypes[/\.(\w+)$/.exec(filePath)?.[1] ?? ''] ?? 'application/octet-stream'
    return {
      status: 200,
      headers: {
        'Content-type': type,
        Connection: 'close',
        'Content-Length': String(content.value.length),
      },
      body: content.value,
    }
  }
  if (options.has('f')) return yield* program(process)
  // Without `-f`, `httpd` daemonizes: the server runs as a child of PID 1, and this process exits.
  const { args, variables, input, output, errors } = process
  process.computer.processes.start({
    program,
    args,
    variables,
    files,
    input,
    output,
    errors,
    parent: 1,
  })
  return 0
}

function decodeSpaces(path: string): string {
  return path.replace(/%20/g, ' ')
}
