import { Future, type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { encodeBase64 } from '../../../std/base64'
import { refusedGap } from '../../../std/gap'
import { isLoopbackList } from '../../net/bind-address'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { jsonResponse, pathOf, textResponse } from '../servers/http'
import { readEnvOrFile } from '../servers/secret'
import { Server, simulateStartup } from '../servers/server'
import { parseConnectionString } from './connection-string'
import type { MongoReply, MongoRequest } from './programs'

const port = 8081
const queryTimeout = seconds(30)
const connectTimeout = seconds(5)

/** Returns the app's connection string, as its `config.default.js` builds it. */
function connectionStringOf(process: Process): string {
  const setting = (name: string) => readEnvOrFile(process, `ME_CONFIG_MONGODB_${name}`)
  if (setting('SERVER') === '') return setting('URL')
  const user = setting('ADMINUSERNAME') || setting('AUTH_USERNAME')
  const login = user && `${user}:${setting('ADMINPASSWORD') || setting('AUTH_PASSWORD')}@`
  return `mongodb://${login}${setting('SERVER')}:${setting('PORT') || 27_017}/`
}

/** The image's entrypoint waits for the host in the URL, even if the app connects to another. */
function* waitForServer(process: Process): Task<void> {
  const { computer, variables } = process
  const { host, port } = parseConnectionString(readEnvOrFile(process, 'ME_CONFIG_MONGODB_URL'))
  yield* process.print(`Waiting for ${host}:${port}...\n`)
  const triesMax = Number(variables.get('ME_CONFIG_CONNECT_RETRIES')) || 10
  for (let tries = 1; ;) {
    const found = yield* wait(computer.network.connect(host, port, connectTimeout))
    if (found.ok || tries >= triesMax) return
    yield* wait(computer.sleep(seconds(1)))
    yield* process.print(`retrying to connect to ${host}:${port} (${++tries}/${triesMax})\n`)
  }
}

/**
 * mongo-express, a web UI for MongoDB. It waits for the MongoDB server at startup, and exits if it
 * can't connect.
 */
export function* mongoExpress(process: Process): Task<number> {
  const { computer } = process
  const url = connectionStringOf(process)
  const mongo = parseConnectionString(url)
  const address = `${mongo.host}:${mongo.port}`
  yield* waitForServer(process)
  yield* simulateStartup(process, 60, 800)
  yield* process.print(
    'No custom config.js found, loading config.default.js\nWelcome to mongo-express\n------------------------\n\n\n',
  )
  const query = (line: string) => {
    const { user, password } = mongo
    const request: MongoRequest = { database: 'admin', line, user, password }
    const protocolMessage = { protocol: 'mongodb', session: '', text: JSON.stringify(request) }
    return computer.network.sendMessage(mongo.host, mongo.port, protocolMessage, queryTimeout)
  }
  const first = yield* wait(query('show dbs'))
  const firstReply = first.ok ? (JSON.parse(first.value) as MongoReply) : undefined
  if (!firstReply || 'error' in firstReply) {
    const redactedUrl = url.replace(/(:\/\/.*?:).*?@/, '$1****@')
    const reason =
      firstReply && 'error' in firstReply
        ? firstReply.error
        : `MongoServerSelectionError: ${address}`
    yield* process.errors.write(
      `Could not connect to database using connectionString: ${redactedUrl}"\n${reason}\n`,
    )
    return 1
  }
  const server = new Server(process)
  const credentials = basicAuthCredentials(process)
  const serveHomePage = (): Future<HttpResponse> => {
    const response = new Future<HttpResponse>()
    query('show dbs').onDone((outcome) => {
      const reply = outcome.ok ? (JSON.parse(outcome.value) as MongoReply) : undefined
      response.resolve(reply && 'text' in reply ? homePage(reply.text) : textResponse('', 500))
    })
    return response
  }
  const host = process.variables.get('VCAP_APP_HOST') || '0.0.0.0'
  const isBound = server.listen(port, {
    name: 'mongo-express',
    isLoopbackOnly: isLoopbackList(host),
    http: (request) => {
      const path = pathOf(request)
      if (path === '/status') return jsonResponse({ status: 'ok' })
      if (credentials !== undefined && request.headers.authorization !== `Basic ${credentials}`)
        return textResponse('Unauthorized', 401, { 'WWW-Authenticate': 'Basic' })
      if (path.startsWith('/db/'))
        return textResponse(
          process.computer.recordGap(
            refusedGap(
              'operand',
              path,
              "Kubarium doesn't simulate mongo-express's pages for a database.\n",
            ),
          ),
          501,
        )
      return path === '/'
        ? serveHomePage()
        : textResponse(`Cannot ${request.method} ${path}\n`, 404)
    },
  })
  if (!isBound) {
    yield* process.errors.write(`Address http://${host}:${port} already in use!\n`)
    return 1
  }
  yield* process.print(`Mongo Express server listening at http://${host}:${port}\n`)
  if (host === '0.0.0.0')
    yield* process.errors.write('Server is open to allow connections from anyone (0.0.0.0)\n')
  server.exitOnSignal(['TERM', 'INT'], 0)
  return yield* server.run()
}

/**
 * Returns the base64-encoded credentials that HTTP basic authentication requires. Undefined if
 * authentication is disabled.
 */
function basicAuthCredentials(process: Process): string | undefined {
  const enabled =
    readEnvOrFile(process, 'ME_CONFIG_BASICAUTH_ENABLED') ||
    readEnvOrFile(process, 'ME_CONFIG_BASICAUTH')
  if (enabled.toLowerCase() === 'false') return undefined
  const user = readEnvOrFile(process, 'ME_CONFIG_BASICAUTH_USERNAME') || 'admin'
  return encodeBase64(`${user}:${readEnvOrFile(process, 'ME_CONFIG_BASICAUTH_PASSWORD') || 'pass'}`)
}

function homePage(databases: string): HttpResponse {
  const names = databases.match(/^\S+/gm) ?? []
  const rows = names.map((name) => `<li><a href="/db/${name}/">${name}</a></li>\n`).join('')
  const type = { 'Content-Type': 'text/html; charset=utf-8' }
  return textResponse(
    `<!DOCTYPE html>\n<html>\n<head>\n<title>Home - Mongo Express</title>\n</head>\n<body>\n<h4>Databases</h4>\n<ul>\n${rows}</ul>\n</body>\n</html>\n`,
    200,
    type,
  )
}
