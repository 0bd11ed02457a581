import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { textOf } from '../../files/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { bindFault, GoFlags, goLog, routed } from '../servers/go'
import { textAnswer } from '../servers/http'
import { Server } from '../servers/server'
import { askApi, ownToken } from './in-cluster'

const rounds = 15
const logMax = 500

/** The state of nettest, which its `/read` endpoint returns as JSON. */
interface State {
  readonly Hostname: string
  Sent: Counts | null
  Received: Counts | null
  Errors: string[] | null
  Log: string[] | null
  StillContactingPeers: boolean
}

type Counts = { [name: string]: number }

function counted(counts: Counts | null, name: string): Counts {
  const all: Counts = { ...counts, [name]: (counts?.[name] ?? 0) + 1 }
  return Object.fromEntries(Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/**
 * `agnhost nettest`: contacts all pods of a Service and counts the peers that contact this pod.
 * `/status` reports whether both counts have reached `--peers`.
 */
export function* nettest(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const port = flags.number('port', 8080)
  const peers = flags.number('peers', 8)
  const service = `${flags.text('namespace', 'default')}/${flags.text('service', 'nettest')}`
  const server = new Server(process)
  const state: State = {
    Hostname: process.computer.hostname,
    Sent: null,
    Received: null,
    Errors: null,
    Log: null,
    StillContactingPeers: true,
  }
  const met = (counts: Counts | null) => Object.keys(counts ?? {}).length >= peers
  const http = routed({
    '/quit': () => {
      server.end(0)
      return textAnswer('')
    },
    '/read': () => textAnswer(JSON.stringify(state, null, '\t')),
    '/status': () => {
      if (met(state.Sent) && met(state.Received)) return textAnswer('pass')
      return textAnswer(state.StillContactingPeers ? 'running' : 'fail')
    },
    '/write': ({ request }) => write(state, textOf(request.body)),
  })
  if (!server.listen(port, { name: 'nettest', http })) return yield* bindFault(process, port)
  const delay = flags.number('delay-shutdown', 0)
  if (delay > 0) {
    server.endBy(['TERM'], 0, delay * 1_000, () =>
      goLog(server, `Sleeping ${delay} seconds before exit ...`),
    )
  }
  if (ownToken(process) === undefined) {
    const why =
      'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
    goLog(server, `Unable to create config; error: ${why}\n`)
    server.end(1)
  } else server.do(() => meetOthers(server, state, { service, peers }))
  return yield* server.run()
}

function write(state: State, body: string): HttpResponse {
  let source: unknown
  try {
    source = (JSON.parse(body) as { readonly Source?: unknown }).Source
  } catch {
    state.Errors = [...(state.Errors ?? []), body === '' ? 'EOF' : 'invalid character in body']
  }
  if (typeof source === 'string' && source !== '') state.Received = counted(state.Received, source)
  else {
    const fault = `${state.Hostname}: Got request with no source`
    state.Errors = [...(state.Errors ?? []), fault]
  }
  return textAnswer(`${JSON.stringify({ Hostname: state.Hostname })}\n`)
}

interface Peers {
  readonly service: string
  readonly peers: number
}

function* meetOthers(server: Server, state: State, { service, peers }: Peers): Task<void> {
  const { process } = server
  const { computer } = process
  const pause = seconds(Math.max(5, Math.floor(peers / 10)))
  const patience: Micros = Math.max(minutes(5), seconds(peers))
  const note = (text: string) => {
    state.Log = [...(state.Log ?? []), text].slice(-logMax)
  }
  const until = computer.now() + patience
  for (;;) {
    const version = yield* wait(askApi(process, '/version'))
    if (version.ok && version.value.status === 200) break
    if (computer.now() > until) {
      yield* process.errors.write('Unable to contact Kubernetes\n')
      server.end(1)
      return
    }
    yield* wait(computer.sleep(pause))
  }
  const others = function* (): Task<readonly Place[]> {
    const [namespace, name] = service.split('/')
    const path = `/api/v1/namespaces/${namespace}/endpoints/${name}`
    const answer = yield* wait(askApi(process, path))
    if (answer.ok && answer.value.status === 200) return placesIn(textOf(answer.value.body))
    note(`Unable to read the endpoints for ${service}: endpoints "${name}" not found.`)
    return []
  }
  while (computer.now() < until) {
    const found = yield* others()
    if (found.length >= peers) break
    note(
      `${service} has ${found.length} endpoints ([${found.map(urlOf).join(' ')}]), which is less than ${peers} as expected. Waiting for all endpoints to come up.`,
    )
    yield* wait(computer.sleep(pause))
  }
  for (let round = 0; round < rounds; round++) {
    for (const place of yield* others()) {
      note(`Attempting to contact ${urlOf(place)}`)
      const name = yield* call(process, state.Hostname, place)
      if (name) state.Sent = counted(state.Sent, name)
      else note(`Warning: unable to contact the endpoint "${urlOf(place)}"`)
    }
    yield* wait(computer.sleep(pause))
  }
  state.StillContactingPeers = false
}

interface Place {
  readonly ip: string
  readonly port: number
}

const urlOf = ({ ip, port }: Place): string => `http://${ip}:${port}`

function placesIn(body: string): readonly Place[] {
  const { subsets = [] } = JSON.parse(body) as {
    readonly subsets?: readonly {
      readonly addresses?: readonly { readonly ip: string }[]
      readonly ports?: readonly { readonly port: number }[]
    }[]
  }
  return subsets.flatMap(({ addresses = [], ports = [] }) =>
    addresses.flatMap(({ ip }) => ports.map(({ port }) => ({ ip, port }))),
  )
}

/**
 * Posts this pod's hostname to a peer's `/write` endpoint and returns the peer's hostname.
 * Undefined if the request fails.
 */
function* call(process: Process, source: string, place: Place): Task<string | undefined> {
  const host = `${place.ip}:${place.port}`
  const request = {
    method: 'POST',
    path: '/write',
    headers: { host, 'content-type': 'application/json' },
    body: JSON.stringify({ Source: source, Dest: urlOf(place) }),
  }
  const { network } = process.computer
  const answer = yield* wait(network.http(place.ip, place.port, request, seconds(30)))
  if (!answer.ok || answer.value.status !== 200) return undefined
  return (JSON.parse(textOf(answer.value.body)) as { readonly Hostname?: string }).Hostname
}
