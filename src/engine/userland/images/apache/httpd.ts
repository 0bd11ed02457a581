import { Future } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { errorNumber, errorText } from '../../files/errno'
import type { UserFiles } from '../../files/file-system'
import { readAccess } from '../../files/user'
import { isLoopbackList } from '../../net/bind-address'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { reportUnsimulated } from '../../shell/options'
import type { Process, Program } from '../../shell/process'
import { writeErrorOf } from '../servers/data-files'
import { canSwitchUser, workerFiles } from '../servers/drop-privileges'
import { pathOf } from '../servers/http'
import { mimeType } from '../servers/mime'
import { httpdSupport, unsimulatedNames } from '../servers/option-support'
import { Server, simulateStartup } from '../servers/server'
import { accessTime, apacheTime, httpTime } from '../servers/times'
import { renderPhpPage } from './php'
import { type PhpScript, phpPage } from './script'

export interface ApacheOptions {
  readonly version: string
  /** The operating system in Apache's product string: `Unix` in `Apache/2.4.65 (Unix)`. */
  readonly system: string
  /** The path of Apache's configuration file. */
  readonly configuration: string
  /** The document root, unless the configuration file sets `DocumentRoot`. */
  readonly root: string
  /** The directory for `httpd.pid`, which must be writable. */
  readonly logs: string
  /** The PHP version. Undefined if the server doesn't run PHP scripts. */
  readonly php?: string
  /**
   * TypeScript implementations of the PHP scripts that do more than print, keyed by their path
   * under the document root.
   */
  readonly scripts?: { readonly [path: string]: PhpScript }
}

const wwwData = { uid: 33, gid: 33 }

const titles: { readonly [status: number]: readonly [title: string, text: string] } = {
  301: ['Moved Permanently', 'The document has moved.'],
  403: ['Forbidden', "You don't have permission to access this resource."],
  404: ['Not Found', 'The requested URL was not found on this server.'],
  405: ['Method Not Allowed', 'The requested method is not allowed for this URL.'],
}

function errorPage(
  status: number,
  headers: { readonly [name: string]: string } = {},
): HttpResponse {
  const [title, text] = titles[status] ?? ['Error', '']
  const body = `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body></html>\n`
  return { status, headers: { ...headers, 'Content-Type': 'text/html; charset=iso-8859-1' }, body }
}

/** Creates Apache's `httpd` program. `httpdSupport` lists the directives that it reads. */
export function httpdOf(options: ApacheOptions): Program {
  return function* (process) {
    const { computer, files, args, pid } = process
    const flags = args.slice(1)
    const product = `Apache/${options.version} (${options.system})`
    if (flags.includes('-v') || flags.includes('-V')) {
      yield* process.print(`Server version: ${product}\nServer built:   Jul 23 2025 00:00:00\n`)
      return 0
    }
    const program = args[0]?.split('/').at(-1)
    const configuration =
      flags.find((_, index) => flags[index - 1] === '-f') ?? options.configuration
    const read = files.read(configuration)
    if (!read.ok) {
      yield* process.errors.write(
        `${program}: Could not open configuration file ${configuration}: ${errorText(read.error)}\n`,
      )
      return 1
    }
    const text = textOf(read.value)
    const setting = (name: string) =>
      [...text.matchAll(/^[ \t]*(\w+)[ \t]+"?([^"\s][^"\n]*)/gm)]
        .find(([, key]) => key?.toLowerCase() === name.toLowerCase())?.[2]
        ?.trimEnd()
    const name = `AH00558: ${program}: Could not reliably determine the server's fully qualified domain name, using ${computer.network.address}. Set the 'ServerName' directive globally to suppress this message\n`
    if (flags.includes('-t')) {
      yield* process.errors.write(`${setting('ServerName') ? '' : name}Syntax OK\n`)
      return 0
    }
    const unknown = /^\s*(Lisen|Listn|DocumentRot|ServrName)\b/im.exec(text)?.[1]
    if (unknown) {
      yield* process.errors.write(
        `AH00526: Syntax error on line ${text.slice(0, text.indexOf(unknown)).split('\n').length} of ${configuration}:\nInvalid command '${unknown}', perhaps misspelled or defined by a module not included in the server configuration\n`,
      )
      return 1
    }
    yield* simulateStartup(process, 8, 60)
    if (!setting('ServerName')) yield* process.errors.write(name + name)
    yield* reportUnsimulated(process, unsimulatedDirectives(text), 'directive')
    const port = Number(/\d+$/.exec(setting('Listen') ?? '80')?.[0] ?? 80)
    const root = setting('DocumentRoot') ?? options.root
    const server = new Server(process)
    const log = (module: string, line: string) =>
      `[${apacheTime(computer.now())}] [${module}] [pid ${pid}:tid ${pid}] ${line}\n`
    const names = ['User', 'Group'].map(
      (key) => setting(key) ?? process.variables.get(`APACHE_RUN_${key.toUpperCase()}`),
    )
    const served = workerFiles(process, names, wwwData)
    const respond = (request: HttpRequest, from: string): HttpResponse | Future<HttpResponse> => {
      const [path, { method }] = [pathOf(request), request]
      const file = path.endsWith('/') ? `${path}index.php` : path
      const script = served.canAccess(root + file, readAccess) ? options.scripts?.[file] : undefined
      const deny = (reason: string) => {
        server.printError(log('core:error', `(13)Permission denied: [client ${from}] ${reason}`))
        return errorPage(403)
      }
      return (
        script?.(process, request) ??
        serveFile(process, options, { files: served, root, method, path, deny })
      )
    }
    const finalizeResponse = (
      response: HttpResponse,
      request: HttpRequest,
      from: string,
    ): HttpResponse => {
      const size = response.body.length === 0 ? '-' : response.body.length
      server.print(
        `${from} - - [${accessTime(computer.now())}] "${request.method} ${request.path} HTTP/1.1" ${response.status} ${size}\n`,
      )
      const headers = {
        Date: httpTime(computer.now()),
        Server: product,
        'Content-Length': String(response.body.length),
        ...response.headers,
      }
      return { ...response, headers, body: request.method === 'HEAD' ? '' : response.body }
    }
    const isBound = server.listen(port, {
      name: 'httpd',
      isLoopbackOnly: isLoopbackList(text.match(/(?<=^[ \t]*Listen[ \t]+)\S+/gim)?.join()),
      // `MaxKeepAliveRequests` is 100, and doesn't count the first.
      connectionRequestsMax: 101,
      http: (request, from) => {
        const finish = (response: HttpResponse) => finalizeResponse(response, request, from)
        const response = respond(request, from)
        if (!(response instanceof Future)) return finish(response)
        const finalized = new Future<HttpResponse>()
        response.onDone((value) => finalized.resolve(finish(value)))
        return finalized
      },
    })
    if (!isBound) {
      yield* process.errors.write(
        `(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:${port}\nno listening sockets available, shutting down\nAH00015: Unable to open logs\n`,
      )
      return 1
    }
    const startError = checkPidDirectory(process, options.logs) ?? checkUserSwitch(process)
    if (startError) {
      server.close()
      yield* process.errors.write(startError)
      return 1
    }
    // PHP's module isn't thread-safe, so its image runs Apache with processes.
    const [module, started, terminated, finished] = options.php
      ? ['mpm_prefork', 163, 169, 170]
      : ['mpm_event', 489, 491, 492]
    yield* process.errors.write(
      log(
        `${module}:notice`,
        `AH00${started}: ${product} configured -- resuming normal operations`,
      ) + log('core:notice', `AH00094: Command line: '${args.join(' ')}'`),
    )
    const logShutdown = (signal: string) => () =>
      server.printError(log(`${module}:notice`, `AH00${signal}, shutting down`))
    server.exitOnSignal(['TERM'], 0, 50, logShutdown(`${terminated}: caught SIGTERM`))
    server.finishOnSignal(['WINCH'], 0, 50, logShutdown(`${finished}: caught SIGWINCH`))
    return yield* server.run()
  }
}

/**
 * Returns Apache's error output if it can't write its PID file. Undefined if the directory is
 * writable.
 */
function checkPidDirectory({ files }: Process, directory: string): string | undefined {
  const error = writeErrorOf(files, directory)
  if (!error) return undefined
  const reason = `(${errorNumber(error)})${errorText(error)}`
  return `${reason}: AH00099: could not create ${directory}/httpd.pid\nAH00100: httpd: could not log pid to file ${directory}/httpd.pid\n`
}

/** Returns Apache's error output if its workers can't leave root. Undefined if they can. */
function checkUserSwitch(process: Process): string | undefined {
  if (process.files.user.uid !== 0 || canSwitchUser(process)) return undefined
  return `[unixd:alert] (1)Operation not permitted: AH02156: setgid: unable to set group id to Group 33\n[core:alert] AH00050: Child ${process.pid + 7} returned a Fatal error... Apache is exiting!\n`
}

function unsimulatedDirectives(configuration: string): readonly string[] {
  const lines = configuration.match(/^[ \t]*<?[A-Za-z].*/gm) ?? []
  const directives = lines.map((line) => line.trim().split(/[\s">]+/))
  return unsimulatedNames(directives, httpdSupport).map((name) => name.replace(/^<.*/, '$&>'))
}

interface FileRequest {
  readonly files: UserFiles
  readonly root: string
  readonly method: string
  readonly path: string
  /** Logs a missing permission, and returns the response. */
  readonly deny: (reason: string) => HttpResponse
}

function serveFile(process: Process, options: ApacheOptions, request: FileRequest): HttpResponse {
  const { files, root, method, path, deny } = request
  const fullPath = root + path
  const found = files.stat(fullPath.replace(/(.)\/$/, '$1'))
  if (!found.ok && found.error !== 'EACCES') return errorPage(404)
  if (!found.ok)
    return deny(
      `AH00035: access to ${path} denied (filesystem path '${fullPath}') because search permissions are missing on a component of the path`,
    )
  if (found.value.type === 'folder') {
    if (!path.endsWith('/')) return errorPage(301, { Location: `http://localhost${path}/` })
    const index = [...(options.php ? ['index.php'] : []), 'index.html'].find((name) => {
      const file = files.stat(fullPath + name)
      return file.ok || file.error === 'EACCES'
    })
    return index ? serveFile(process, options, { ...request, path: path + index }) : errorPage(403)
  }
  const read = files.read(fullPath)
  if (options.php && path.endsWith('.php')) {
    if (read.ok) return renderPhpPage(process, textOf(read.value), options.php)
    return phpPage(
      `<br />\n<b>Warning</b>:  Unknown: Failed to open stream: ${errorText(read.error)} in <b>Unknown</b> on line <b>0</b><br />\n`,
    )
  }
  if (!read.ok) return deny(`AH00132: file permissions deny server access: ${fullPath}`)
  if (!/^(GET|HEAD|POST)$/.test(method)) return errorPage(405)
  const type = mimeType(path)
  const headers = {
    'Last-Modified': httpTime(found.value.modified),
    'Accept-Ranges': 'bytes',
    ...(type ? { 'Content-Type': type } : {}),
  }
  return { status: 200, headers, body: read.value }
}
