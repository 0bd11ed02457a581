import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { GoFlags, goLog, reportBindError, serveMux } from '../servers/go'
import { textResponse } from '../servers/http'
import { Server } from '../servers/server'
import { readServiceAccountToken, requestApiServer } from './in-cluster'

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

function incrementCount(counts: Counts | null, name: string): Counts {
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
  const hasEnoughPeers = (counts: Counts | null) => Object.keys(counts ?? {}).length >= peers
  const http = serveMux({
    '/quit': () => {
      server.exit(0)
      return textResponse('')
    },
    '/read': () => textResponse(JSON.stringify(state, null, '\t')),
    '/status': () => {
      if (hasEnoughPeers(state.Sent) && hasEnoughPeers(state.Received)) return textResponse('pass')
      return textResponse(state.StillContactingPeers ? 'running' : 'fail')
    },
    '/write': ({ request }) => handleWrite(state, textOf(request.body)),
  })
  if (!server.listen(port, { name: 'nettest', http })) return yield* reportBindError(process, port)
  const delay = flags.number('delay-shutdown', 0)
  if (delay > 0) {
    server.exitOnSignal(['TERM'], 0, delay * 1_000, () =>
      goLog(server, `Sleeping ${delay} seconds before exit ...`),
    )
  }
  if (readServiceAccountToken(process) === undefined) {
    const reason =
      'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
    goLog(server, `Unable to create config; error: ${reason}\n`)
    server.exit(1)
  } else server.enqueue(() => contactOthers(server, state, { service, peers }))
  return yield* server.run()
}

function handleWrite(state: State, body: string): HttpResponse {
  let source: unknown
  try {
    source = (JSON.parse(body) as { readonly Source?: unknown }).Source
  } catch {
    state.Errors = [...(state.Errors ?? []), body === '' ? 'EOF' : 'invalid character in body']
  }
  if (typeof source === 'string' && source !== '')
    state.Received = incrementCount(state.Received, source)
  else {
    const message = `${state.Hostname}: Got request with no source`
    state.Errors = [...(state.Errors ?? []), message]
  }
  return textResponse(`${JSON.stringify({ Hostname: state.Hostname })}\n`)
}

interface PeerOptions {
  readonly service: string
  readonly peers: number
}

function* contactOthers(server: Server, state: State, { service, peers }: PeerOptions): Task<void> {
  const { process } = server
  const { computer } = process
  const retryInterval = seconds(Math.max(5, Math.floor(peers / 10)))
  const timeout: Micros = Math.max(minutes(5), seconds(peers))
  const appendLog = (text: string) => {
    state.Log = [...(state.Log ?? []), text].slice(-logMax)
  }
  const deadline = computer.now() + timeout
  for (;;) {
    const version = yield* wait(requestApiServer(process, '/version'))
    if (version.ok && version.value.status === 200) break
    if (computer.now() > deadline) {
      yield* process.errors.write('Unable to contact Kubernetes\n')
      server.exit(1)
      return
    }
    yield* wait(computer.sleep(retryInterval))
  }
  const listPeers = function* (): Task<readonly PeerAddress[]> {
    const [namespace, name] = service.split('/')
    const path = `/api/v1/namespaces/${namespace}/endpoints/${name}`
    const response = yield* wait(requestApiServer(process, path))
    if (response.ok && response.value.status === 200)
      return parseEndpointAddresses(textOf(response.value.body))
    appendLog(`Unable to read the endpoints for ${service}: endpoints "${name}" not found.`)
    return []
  }
  while (computer.now() < deadline) {
    const found = yield* listPeers()
    if (found.length >= peers) break
    appendLog(
      `${service} has ${found.length} endpoints ([${found.map(urlOf).join(' ')}]), which is less than ${peers} as expected. Waiting for all endpoints to come up.`,
    )
    yield* wait(computer.sleep(retryInterval))
  }
  for (let round = 0; round < rounds; round++) {
    for (const peer of yield* listPeers()) {
      appendLog(`Attempting to contact ${urlOf(peer)}`)
      const name = yield* contactPeer(process, state.Hostname, peer)
      if (name) state.Sent = incrementCount(state.Sent, name)
      else appendLog(`Warning: unable to contact the endpoint "${urlOf(peer)}"`)
    }
    yield* wait(computer.sleep(retryInterval))
  }
  state.StillContactingPeers = false
}

interface PeerAddress {
  readonly ip: string
  readonly port: number
}

const urlOf = ({ ip, port }: PeerAddress): string => `http://${ip}:${port}`

function parseEndpointAddresses(body: string): readonly PeerAddress[] {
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
function* contactPeer(
  process: Process,
  source: string,
  peer: PeerAddress,
): Task<string | undefined> {
  const host = `${peer.ip}:${peer.port}`
  const request = {
    method: 'POST',
    path: '/write',
    headers: { host, 'content-type': 'application/json' },
    body: JSON.stringify({ Source: source, Dest: urlOf(peer) }),
  }
  const { network } = process.computer
  const response = yield* wait(network.http(peer.ip, peer.port, request, seconds(30)))
  if (!response.ok || response.value.status !== 200) return undefined
  return (JSON.parse(textOf(response.value.body)) as { readonly Hostname?: string }).Hostname
}
