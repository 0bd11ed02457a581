import { encodeBase64 } from '../../../api/machinery/base64'
import { Future, type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { jsonAnswer, pathOf, textAnswer } from '../servers/http'
import { secretOf } from '../servers/secret'
import { begin, Server } from '../servers/server'
import type { MongoQuestion, MongoReply } from './programs'

const port = 8081
const patience = seconds(30)
const connectMax = seconds(5)

/** Parses the credentials and the first host of a MongoDB connection string. */
function readUrl(url: string) {
  const [, user, password, host = 'mongo', given = '27017'] =
    /^mongodb(?:\+srv)?:\/\/(?:([^:@/]*):([^@/]*)@)?([^:/?,]+)(?::(\d+))?/.exec(url) ?? []
  return { user, password, host, port: Number(given) }
}

/**
 * mongo-express, a web UI for MongoDB. It waits for the MongoDB server at startup, and exits if it
 * can't connect.
 */
export function* mongoExpress(process: Process): Task<number> {
  const { computer, variables } = process
  const url = secretOf(process, 'ME_CONFIG_MONGODB_URL')
  const mongo = readUrl(url)
  const place = `${mongo.host}:${mongo.port}`
  yield* process.print(`Waiting for ${place}...\n`)
  const triesMax = Number(variables.get('ME_CONFIG_CONNECT_RETRIES')) || 10
  for (let tries = 1; ; ) {
    const found = yield* wait(computer.network.connect(mongo.host, mongo.port, connectMax))
    if (found.ok || tries >= triesMax) break
    yield* wait(computer.sleep(seconds(1)))
    yield* process.print(`retrying to connect to ${place} (${++tries}/${triesMax})\n`)
  }
  yield* begin(process, 60, 800)
  yield* process.print(
    'No custom config.js found, loading config.default.js\nWelcome to mongo-express\n------------------------\n\n\n',
  )
  const ask = (line: string) => {
    const { user, password } = mongo
    const question: MongoQuestion = { database: 'admin', line, user, password }
    const talk = { protocol: 'mongodb', session: '', text: JSON.stringify(question) }
    return computer.network.talk(mongo.host, mongo.port, talk, patience)
  }
  const first = yield* wait(ask('show dbs'))
  const told = first.ok ? (JSON.parse(first.value) as MongoReply) : undefined
  if (!told || 'error' in told) {
    const shown = url.replace(/(:\/\/.*?:).*?@/, '$1****@')
    const why = told && 'error' in told ? told.error : `MongoServerSelectionError: ${place}`
    yield* process.errors.write(
      `Could not connect to database using connectionString: ${shown}"\n${why}\n`,
    )
    return 1
  }
  const server = new Server(process)
  const login = loginOf(process)
  const page = (): Future<HttpResponse> => {
    const answer = new Future<HttpResponse>()
    ask('show dbs').onDone((outcome) => {
      const reply = outcome.ok ? (JSON.parse(outcome.value) as MongoReply) : undefined
      answer.resolve(reply && 'text' in reply ? homePage(reply.text) : textAnswer('', 500))
    })
    return answer
  }
  const isFree = server.listen(port, {
    name: 'mongo-express',
    http: (request) => {
      const path = pathOf(request)
      if (path === '/status') return jsonAnswer({ status: 'ok' })
      if (login !== undefined && request.headers.authorization !== `Basic ${login}`)
        return textAnswer('Unauthorized', 401, { 'WWW-Authenticate': 'Basic' })
      return path === '/' ? page() : textAnswer(`Cannot ${request.method} ${path}\n`, 404)
    },
  })
  if (!isFree) {
    yield* process.errors.write(`Address http://0.0.0.0:${port} already in use!\n`)
    return 1
  }
  yield* process.print(`Mongo Express server listening at http://0.0.0.0:${port}\n`)
  yield* process.errors.write('Server is open to allow connections from anyone (0.0.0.0)\n')
  server.endBy(['TERM', 'INT'], 0)
  return yield* server.run()
}

/**
 * Returns the base64-encoded credentials that HTTP basic authentication requires. Undefined if
 * authentication is disabled.
 */
function loginOf(process: Process): string | undefined {
  const isOn =
    secretOf(process, 'ME_CONFIG_BASICAUTH_ENABLED') || secretOf(process, 'ME_CONFIG_BASICAUTH')
  if (isOn.toLowerCase() === 'false') return undefined
  const user = secretOf(process, 'ME_CONFIG_BASICAUTH_USERNAME') || 'admin'
  return encodeBase64(`${user}:${secretOf(process, 'ME_CONFIG_BASICAUTH_PASSWORD') || 'pass'}`)
}

function homePage(databases: string): HttpResponse {
  const names = databases.match(/^\S+/gm) ?? []
  const rows = names.map((name) => `<li><a href="/db/${name}/">${name}</a></li>\n`).join('')
  const type = { 'Content-Type': 'text/html; charset=utf-8' }
  return textAnswer(
    `<!DOCTYPE html>\n<html>\n<head>\n<title>Home - Mongo Express</title>\n</head>\n<body>\n<h4>Databases</h4>\n<ul>\n${rows}</ul>\n</body>\n</html>\n`,
    200,
    type,
  )
}
