import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { formatDialError, GoFlags, goLog, reportBindError, serveMux } from '../servers/go'
import { jsonResponse, queryOf, textResponse } from '../servers/http'
import { Server } from '../servers/server'

const requestTimeout = seconds(5)
const retrySeconds = 1
const registerTimeoutSeconds = 15

function newGetRequest(path: string, host: string): HttpRequest {
  return { method: 'GET', path, headers: { host, 'user-agent': 'Go-http-client/1.1' }, body: '' }
}

/**
 * `agnhost guestbook`: a key-value store. Replicas register with a primary, which forwards every
 * write to them.
 */
export function* guestbook(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const port = flags.number('http-port', 80)
  const backendPort = flags.number('backend-port', 6379)
  const primary = flags.text('replicaof')
  const server = new Server(process)
  const { network } = process.computer
  const replicas: string[] = []
  let store: { [key: string]: string } = {}

  const sendGet = (
    host: string,
    path: string,
    callback: (text: string | undefined, errorMessage: string) => void,
  ) => {
    network
      .http(host, backendPort, newGetRequest(path, `${host}:${backendPort}`), requestTimeout)
      .onDone((outcome) => {
        if (outcome.ok) callback(outcome.value.body, '')
        else callback(undefined, formatDialError(outcome.fault, host, backendPort))
      })
  }

  const register = (startedAt: number): void => {
    const { computer } = process
    goLog(
      server,
      `Registering to primary: ${primary}:${backendPort}/register?host=${network.address}`,
    )
    sendGet(primary, `/register?host=${network.address}`, (text, errorMessage) => {
      if (text !== undefined) {
        store = (JSON.parse(text) as { data: typeof store }).data
        goLog(server, `Registered to node: ${primary}`)
        return
      }
      goLog(
        server,
        `encountered error while registering to primary: ${errorMessage}. Retrying in ${retrySeconds}s.`,
      )
      if (computer.now() - startedAt > seconds(registerTimeoutSeconds)) {
        goLog(server, 'Timed out while registering to primary.')
        server.exit(1)
      } else computer.sleep(seconds(retrySeconds)).onDone(() => register(startedAt))
    })
  }

  const handler = serveMux({
    '/get': ({ request }) => {
      const key = queryOf(request).get('key') ?? ''
      goLog(server, `GET /get?key=${key}`)
      return jsonResponse({ data: key === '' ? store : (store[key] ?? '') })
    },
    '/guestbook': ({ request }) => {
      const query = queryOf(request)
      const command = (query.get('cmd') ?? '').toLowerCase()
      const [key, value] = [query.get('key') ?? '', query.get('value') ?? '']
      goLog(server, `GET /guestbook?cmd=${command}&key=${key}&value=${value}`)
      if (command !== 'get' && command !== 'set')
        return textResponse(`unsupported cmd: '${command}'\n`, 400)
      if (command === 'set' && key === '') return textResponse('cannot set with empty key.\n', 400)
      const response = new Future<HttpResponse>()
      const host = command === 'get' ? 'agnhost-replica' : 'agnhost-primary'
      sendGet(host, `/${command}?key=${key}&value=${value}`, (text, errorMessage) => {
        response.resolve(
          text === undefined
            ? textResponse(`encountered error: ${errorMessage}\n`, 417)
            : textResponse(text),
        )
      })
      return response
    },
    '/register': ({ request }) => {
      const host = queryOf(request).get('host') ?? ''
      goLog(server, `GET /register?host=${host}`)
      replicas.push(host)
      goLog(server, `Node '${host}' registered.`)
      return jsonResponse({ data: store })
    },
    '/set': ({ request }) => {
      const query = queryOf(request)
      const [key, value] = [query.get('key') ?? '', query.get('value') ?? '']
      goLog(server, `GET /set?key=${key}&value=${value}`)
      if (key === '') return textResponse('cannot set with empty key.\n', 400)
      store[key] = value
      const response = new Future<HttpResponse>()
      const propagate = (position: number): void => {
        const replica = replicas[position]
        if (replica === undefined) {
          response.resolve(jsonResponse({ message: 'Updated' }))
          return
        }
        sendGet(replica, `/set?key=${key}&value=${value}`, (text, errorMessage) => {
          if (text !== undefined) propagate(position + 1)
          else
            response.resolve(
              textResponse(
                `encountered error while propagating to replica '${replica}': ${errorMessage}\n`,
                417,
              ),
            )
        })
      }
      propagate(0)
      return response
    },
  })
  if (!server.listen(port, { name: 'guestbook', http: handler }))
    return yield* reportBindError(process, port)
  if (primary !== '') register(process.computer.now())
  return yield* server.run()
}
