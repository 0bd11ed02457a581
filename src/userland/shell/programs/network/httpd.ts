import { Future, type Task, wait } from '../../../../sim/task'
import type { HttpResponse } from '../../../net/network'
import { parseOptions } from '../../options'
import type { Process } from '../../process'

const rules = {
  short: 'ifvp:u:r:e:d:m:h:c:',
  usage: `[-ifv[v]] [-c CONFFILE] [-p [IP:]PORT] [-u USER[:GRP]] [-r REALM] [-h HOME]
or httpd -d/-e/-m STRING

Listen for incoming HTTP requests`,
}

const types: { readonly [ending: string]: string } = {
  css: 'text/css',
  html: 'text/html',
  js: 'text/javascript',
  json: 'application/json',
  png: 'image/png',
  txt: 'text/plain',
}

function page(status: number, title: string, text: string): HttpResponse {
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
  files.cwd = absoluteOf(files.cwd, options.value('h') ?? '.')
  const program = function* (own: Process): Task<number> {
    const isFree = network.listen(port, own.pid, {
      name: 'httpd',
      http: ({ path }) => answer(path),
    })
    if (!isFree) {
      yield* process.reportError('bind: Address in use')
      return 1
    }
    const ended = new Future<number>()
    own.handle('TERM', () => ended.resolve(0))
    own.handle('INT', () => ended.resolve(0))
    try {
      return yield* wait(ended)
    } finally {
      network.close(port)
    }
  }
  const answer = (asked: string): HttpResponse => {
    const path = decoded(asked.split('?')[0] ?? '/')
    const local = `.${path}${path.endsWith('/') ? 'index.html' : ''}`
    const found = files.stat(local)
    if (found.ok && found.value.type === 'folder')
      return { status: 302, headers: { Location: `${path}/` }, body: '' }
    const read = files.read(local)
    if (!read.ok) return page(404, 'Not Found', 'The requested URL was not found')
    const type = types[/\.(\w+)$/.exec(local)?.[1] ?? ''] ?? 'application/octet-stream'
    return {
      status: 200,
      headers: {
        'Content-type': type,
        Connection: 'close',
        'Content-Length': String(read.value.length),
      },
      body: read.value,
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

function absoluteOf(folder: string, path: string): string {
  return path.startsWith('/') ? path : `${folder}/${path}`
}

function decoded(path: string): string {
  return path.replace(/%20/g, ' ')
}
