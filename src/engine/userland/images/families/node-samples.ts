// The Node.js servers of the Kubernetes tutorials, whose containers the tutorials explore.
import { Future } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import type { HttpResponse } from '../../net/network'
import type { Process, Program } from '../../shell/process'
import { programsIn } from '../bases/base'
import { debian } from '../bases/debian'
import { type ImageContents, type ImageTag, image, images } from '../define'
import { textResponse } from '../servers/http'
import { Server, simulateStartup } from '../servers/server'
import { isoTime } from '../servers/times'
import { runUnknownProgram } from '../stand-ins/guess'

const defaults = { port: 8080, nodeVersion: '6.3.1', script: 'server.js', workingDir: '/' }

interface NodeServer extends Partial<typeof defaults> {
  /** The JavaScript expression for the response, as the script shows it. */
  readonly source: string
  /** Returns the response, or the uncaught exception that ends the process. */
  readonly body: (process: Process) => string | Error
  readonly started?: (process: Process) => string
  readonly access?: (process: Process, count: number, uptimeSeconds: number) => string
}

/** Creates a `node` that runs only the script. Like the real one, it ignores SIGTERM as PID 1. */
function nodeOf(options: NodeServer): Program {
  const { body, started, access, port, nodeVersion, script } = { ...defaults, ...options }
  return function* (process) {
    const { computer, args } = process
    if (/^(-v|--version)$/.test(args[1] ?? '')) {
      yield* process.print(`v${nodeVersion}\n`)
      return 0
    }
    if (!args[1]?.endsWith(script)) return yield* runUnknownProgram(process)
    yield* simulateStartup(process, 20, 300)
    const server = new Server(process)
    const startedAt = computer.now()
    let count = 0
    const http = () => {
      const uptimeSeconds = Math.round((computer.now() - startedAt) / 1_000) / 1_000
      if (access) server.print(access(process, ++count, uptimeSeconds))
      const result = body(process)
      if (typeof result === 'string') return textResponse(result)
      server.printError(`${result}\n`)
      server.exit(1)
      return new Future<HttpResponse>()
    }
    if (!server.listen(port, { name: 'node', http })) {
      yield* process.errors.write(`Error: listen EADDRINUSE :::${port}\n`)
      return 1
    }
    if (started) server.print(started(process))
    return yield* server.run()
  }
}

function contents(server: NodeServer): ImageContents {
  const { port, nodeVersion, script, workingDir } = { ...defaults, ...server }
  return {
    on: debian('stretch'),
    files: {
      ...programsIn('usr/bin', 'curl wget git ps top free', 'gnu/'),
      ...programsIn('usr/local/bin', 'node npm'),
      [`${workingDir}/${script}`]: `const http = require('http');

http.createServer(function (request, response) {
  response.writeHead(200, {'Content-Type': 'text/plain'});
  response.end(${server.source});
}).listen(${port});
`,
    },
    cmd: ['/bin/sh', '-c', `node ${script}`],
    workingDir,
    ports: [port],
    variables: { NPM_CONFIG_LOGLEVEL: 'info', NODE_VERSION: nodeVersion },
    isComplete: true,
    programs: { node: nodeOf(server) },
  }
}

function bootcamp(tag: ImageTag): ImageContents {
  const [greeting, suffix] = [
    'Hello Kubernetes bootcamp! | Running on: ',
    ` | v=${/\d/.exec(tag.text)?.[0] ?? 1}`,
  ]
  return contents({
    source: `'${greeting}' + process.env.HOSTNAME + '${suffix}\\n'`,
    body: ({ computer }) => `${greeting}${computer.hostname}${suffix}\n`,
    started: ({ computer }) =>
      `Kubernetes Bootcamp App Started At: ${isoTime(computer.now())} | Running On:  ${computer.hostname} \n\n`,
    access: ({ computer }, count, uptimeSeconds) =>
      `Running On: ${computer.hostname} | Total Requests: ${count} | App Uptime: ${uptimeSeconds} seconds | Log Time: ${isoTime(computer.now())}\n`,
  })
}

const crashCourse = { nodeVersion: '12.22.12', workingDir: '/usr/src/app' }
const configPath = '/usr/shared/app/config.json'

function databaseUrl({ files }: Process): string | Error {
  const read = files.read(configPath)
  if (!read.ok)
    return new Error(`${read.error}: ${errorText(read.error).toLowerCase()}, open '${configPath}'`)
  try {
    const { host, port, dbName } = JSON.parse(textOf(read.value)).dbConfig
    return `Database URL: ${host}:${port}/${dbName}\n`
  } catch (error) {
    // The host's own messages differ between browsers.
    if (error instanceof SyntaxError) return new SyntaxError('Unexpected token in JSON')
    return new TypeError("Cannot read property 'host' of undefined")
  }
}

export const nodeSampleImages = [
  image('dgkanatsios/simpleapp', 25, {
    ...contents({
      source: "'Hello world from ' + process.env.HOSTNAME + ' and version 2.0\\n'",
      body: ({ computer }) => `Hello world from ${computer.hostname} and version 2.0\n`,
    }),
    isComplete: false,
  }),
  image(
    'bmuschko/nodejs-hello-world',
    340,
    contents({
      ...crashCourse,
      port: 3000,
      script: 'index.js',
      source: "'Hello World\\n'",
      body: () => 'Hello World\n',
      started: () => 'Magic happens on port 3000\n',
    }),
  ),
  image(
    'bmuschko/nodejs-read-config',
    340,
    contents({
      ...crashCourse,
      source: `databaseUrl('${configPath}')`,
      body: databaseUrl,
      started: () => 'Server running at http://0.0.0.0:8080/\n',
    }),
  ),
  ...images(
    'gcr.io/google-samples/kubernetes-bootcamp docker.io/jocatalin/kubernetes-bootcamp',
    84,
    bootcamp,
    { tags: /^(v?[12]|latest)$/ },
  ),
  image(
    'gcr.io/google-samples/node-hello',
    260,
    contents({ source: "'Hello Kubernetes!'", body: () => 'Hello Kubernetes!' }),
  ),
]
