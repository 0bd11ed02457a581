import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { bindFault, dialFault, GoFlags, goLog, routed } from '../servers/go'
import { jsonAnswer, queryOf, textAnswer } from '../servers/http'
import { Server } from '../servers/server'

const patience = seconds(5)
const retrySeconds = 1
const registeringSeconds = 15

function requestOf(path: string, host: string): HttpRequest {
  return { method: 'GET', path, headers: { host, 'user-agent': 'Go-http-client/1.1' }, body: '' }
}

/**
 * `agnhost guestbook`: a key-value store. Replicas register with a primary, which forwards every
 * write to them.
 */
export function* guestbook(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const port = flags.number('http-port', 80)
  const backend = flags.number('backend-port', 6379)
  const primary = flags.text('replicaof')
  const server = new Server(process)
  const { network } = process.computer
  const replicas: string[] = []
  let store: { [key: string]: string } = {}

  const ask = (
    host: string,
    path: string,
    then: (text: string | undefined, why: string) => void,
  ) => {
    network
      .http(host, backend, requestOf(path, `${host}:${backend}`), patience)
      .onDone((outcome) => {
        if (outcome.ok) then(outcome.value.body, '')
        else then(undefined, dialFault(outcome.fault, host, backend))
      })
  }

  const register = (began: number): void => {
    const { computer } = process
    goLog(server, `Registering to primary: ${primary}:${backend}/register?host=${network.address}`)
    ask(primary, `/register?host=${network.address}`, (text, why) => {
      if (text !== undefined) {
        store = (JSON.parse(text) as { data: typeof store }).data
        goLog(server, `Registered to node: ${primary}`)
        return
      }
      goLog(
        server,
        `encountered error while registering to primary: ${why}. Retrying in ${retrySeconds}s.`,
      )
      if (computer.now() - began > seconds(registeringSeconds)) {
        goLog(server, 'Timed out while registering to primary.')
        server.end(1)
      } else computer.sleep(seconds(retrySeconds)).onDone(() => register(began))
    })
  }

  const answer = routed({
    '/get': ({ request }) => {
      const key = queryOf(request).get('key') ?? ''
      goLog(server, `GET /get?key=${key}`)
      return jsonAnswer({ data: key === '' ? store : (store[key] ?? '') })
    },
    '/guestbook': ({ request }) => {
      const query = queryOf(request)
      const command = (query.get('cmd') ?? '').toLowerCase()
      const [key, value] = [query.get('key') ?? '', query.get('value') ?? '']
      goLog(server, `GET /guestbook?cmd=${command}&key=${key}&value=${value}`)
      if (command !== 'get' && command !== 'set')
        return textAnswer(`unsupported cmd: '${command}'\n`, 400)
      if (command === 'set' && key === '') return textAnswer('cannot set with empty key.\n', 400)
      const passed = new Future<HttpResponse>()
      const host = command === 'get' ? 'agnhost-replica' : 'agnhost-primary'
      ask(host, `/${command}?key=${key}&value=${value}`, (text, why) => {
        passed.resolve(
          text === undefined ? textAnswer(`encountered error: ${why}\n`, 417) : textAnswer(text),
        )
      })
      return passed
    },
    '/register': ({ request }) => {
      const host = queryOf(request).get('host') ?? ''
      goLog(server, `GET /register?host=${host}`)
      replicas.push(host)
      goLog(server, `Node '${host}' registered.`)
      return jsonAnswer({ data: store })
    },
    '/set': ({ request }) => {
      const query = queryOf(request)
      const [key, value] = [query.get('key') ?? '', query.get('value') ?? '']
      goLog(server, `GET /set?key=${key}&value=${value}`)
      if (key === '') return textAnswer('cannot set with empty key.\n', 400)
      store[key] = value
      const passed = new Future<HttpResponse>()
      const pass = (position: number): void => {
        const replica = replicas[position]
        if (replica === undefined) {
          passed.resolve(jsonAnswer({ message: 'Updated' }))
          return
        }
        ask(replica, `/set?key=${key}&value=${value}`, (text, why) => {
          if (text !== undefined) pass(position + 1)
          else
            passed.resolve(
              textAnswer(
                `encountered error while propagating to replica '${replica}': ${why}\n`,
                417,
              ),
            )
        })
      }
      pass(0)
      return passed
    },
  })
  if (!server.listen(port, { name: 'guestbook', http: answer }))
    return yield* bindFault(process, port)
  if (primary !== '') register(process.computer.now())
  return yield* server.run()
}
