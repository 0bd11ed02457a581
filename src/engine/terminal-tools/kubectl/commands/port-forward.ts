// `kubectl port-forward`. Mirrors `PortForwardOptions.RunPortForward` in k8s.io/kubectl.
import type { Pod, Service } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { withPort } from '../../../api/networking/address-range'
import { ipFamily } from '../../../api/networking/ip-addresses'
import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Connection, ConnectionFrame } from '../../../client/connection'
import { Channel, Future, type Task, wait } from '../../../sim/task'
import type { Bytes } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { goQuote } from '../../../std/go-text'
import {
  type HttpRequest,
  type HttpResponse,
  type RequestSideband,
  relayedTrace,
} from '../../../userland/net/network'
import { formatHttpRequest, parseHttpResponse } from '../../../userland/net/raw-http'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import type { Environment } from '../environment'
import { interfaceOf } from '../interface/interface'
import { resolvePods } from '../pods/find-pod'
import { parseResourceArgs } from '../select'
import { klogHeader } from '../writing/log'

interface ForwardedPort {
  /** The local port to listen on, or 0 to pick one at random. */
  readonly local: number
  readonly remote: number
}

/** A connection to a local port, or the end of the tunnel with the error, if any, that caused it. */
type TunnelEvent = { readonly accepted: number } | { readonly error: string | undefined }

/** The lowest local port that is picked at random when the user specifies none, as in `:80`. */
const minRandomPort = 30_000

export const randomPort = (env: Environment): number => minRandomPort + env.random(10_000)

/** Returns the addresses of `--address`, and whether only this computer can reach them. */
export function* listenAddresses(call: Call, names: readonly string[]) {
  const addresses = names.flatMap((name) => (name === 'localhost' ? ['127.0.0.1', '::1'] : name))
  const invalid = addresses.find((address) => !ipFamily(address))
  if (invalid !== undefined) throw new CliFailure(`${invalid} is not a valid IP`)
  const others = addresses.filter((address) => !/^(127\.|::1$)/.test(address))
  const single = others.find((address) => address !== '0.0.0.0' && address !== '::')
  if (single) {
    const notice = `Kubarium can't listen on ${single} alone, so it listens on every address`
    yield* call.printError(call.env.recordGap(ignoredGap('option', '--address', notice)))
  }
  return { addresses, isLoopbackOnly: others.length === 0 }
}

export const portForward: Command = {
  ...interfaceOf('port-forward'),
  *run(call) {
    const [podArg, ...ports] = call.args
    if (podArg === undefined || ports.length === 0) {
      throw call.usageError('TYPE/NAME and list of ports are required for port-forward')
    }
    const [pod] = (yield* resolvePods(call, podArg, 'attach')).pods
    if (!pod) throw new CliFailure('timed out waiting for the condition')
    if (pod.status.phase !== 'Running') {
      throw new CliFailure(
        `unable to forward port because pod is not running. Current status=${pod.status.phase}`,
      )
    }
    const service = yield* serviceOf(call, podArg)
    const forwarded = ports.map((port) => parseForwardedPort(port, pod, service))
    yield* serve(call, pod, forwarded)
  },
}

function* serviceOf(call: Call, podArg: string): Task<Service | undefined> {
  if (!podArg.includes('/')) return undefined
  const [named] = yield* parseResourceArgs(call, [podArg])
  if (named?.resource.kind !== 'Service') return undefined
  const location = { namespace: call.namespace, name: named.names?.[0] as string }
  return (yield* call.client.get(named.resource, location)) as Service
}

/**
 * Parses a port argument: `8080:80`, `80`, `:80` or `8080:http`. A Service port is translated to
 * its target port on the pod.
 */
function parseForwardedPort(text: string, pod: Pod, service: Service | undefined): ForwardedPort {
  const [first = '', second] = text.split(':')
  const requested = second ?? first
  const spec = service?.spec?.ports?.find(
    ({ port, name }) => String(port) === requested || name === requested,
  )
  if (service && !spec) {
    throw new CliFailure(
      `Service ${service.metadata.name} does not have a service port ${requested}`,
    )
  }
  const target = String(spec ? (spec.targetPort ?? spec.port) : requested)
  const all = pod.spec.containers.flatMap(({ ports = [] }) => ports)
  const remote = /^\d+$/.test(target)
    ? Number(target)
    : all.find(({ name }) => name === target)?.containerPort
  if (!remote || remote > 65_535) {
    throw new CliFailure(`Pod '${pod.metadata.name}' does not have a named port '${target}'`)
  }
  const local = second === undefined ? (spec?.port ?? remote) : Number(first || 0)
  return { local, remote }
}

function* serve(call: Call, pod: Pod, forwarded: readonly ForwardedPort[]): Task<void> {
  const { env, client } = call
  const { namespace = '', name } = pod.metadata
  const path = resourcePath(PODS, { namespace, name, subresource: 'portforward' })
  const events = new Channel<TunnelEvent>()
  const tunnel = new Tunnel(
    (onFrame) => client.server.connect({ method: 'POST', path }, onFrame),
    (error) => events.send({ error }),
  )
  const refusal = yield* wait(tunnel.refusal)
  if (refusal !== undefined) {
    throw new CliFailure(`error upgrading connection: unable to upgrade connection: ${refusal}`)
  }
  const { addresses, isLoopbackOnly } = yield* listenAddresses(call, call.flags.list('address'))
  let open = 0
  for (const { local, remote } of forwarded) {
    const port = local || randomPort(env)
    const isListening = env.listen(port, {
      name: 'kubectl',
      isLoopbackOnly,
      http: (request) => {
        events.send({ accepted: port })
        return tunnel.send({ local: port, remote }, request)
      },
    })
    if (isListening) {
      open++
      env.onForward?.(pod, { local: port, remote })
      for (const address of addresses)
        yield* call.print(`Forwarding from ${withPort(address, port)} -> ${remote}\n`)
    } else {
      const reason = `unable to create listener: Error listen tcp4 ${addresses[0]}:${port}: bind: address already in use`
      yield* call.printError(
        `Unable to listen on port ${port}: Listeners failed to create with the following errors: [${reason}]`,
      )
    }
  }
  if (open === 0) {
    const pairs = forwarded.map(({ local, remote }) => `{${local} ${remote}}`).join(' ')
    throw new CliFailure(`unable to listen on any of the requested ports: [${pairs}]`)
  }
  for (;;) {
    const event = yield* wait(events.receive())
    if ('accepted' in event) yield* call.print(`Handling connection for ${event.accepted}\n`)
    else {
      const header = klogHeader(env, 'E', 'portforward.go:424')
      if (event.error)
        yield* call.printError(`${header} "Unhandled Error" err=${goQuote(event.error)}`)
      throw new CliFailure('lost connection to pod')
    }
  }
}

/**
 * Multiplexes HTTP requests over one port-forward connection to the pod, with one channel per
 * request.
 */
class Tunnel {
  /** Resolves with the API server's error, or with undefined once the connection is open. */
  readonly refusal = new Future<string | undefined>()
  readonly #connection: Connection
  readonly #pendingRequests = new Map<
    number,
    { bytes: Bytes; readonly port: ForwardedPort; readonly response: Future<HttpResponse> }
  >()
  readonly #onLost: (error?: string) => void
  #lastChannel = 0

  constructor(
    connect: (onFrame: (frame: ConnectionFrame) => void) => Connection,
    onLost: (error?: string) => void,
  ) {
    this.#onLost = onLost
    this.#connection = connect((frame) => this.#handleFrame(frame))
  }

  send(port: ForwardedPort, request: HttpRequest): Future<HttpResponse> {
    const channel = ++this.#lastChannel
    const response = new Future<HttpResponse>()
    this.#pendingRequests.set(channel, { bytes: '', port, response })
    const headers = {
      ...request.headers,
      connection: 'close',
      ...(request.body ? { 'content-length': String(request.body.length) } : {}),
    }
    const { tls, clientCertificate, acceptsServer, negotiateTls } = request
    const trace = relayedTrace(request)
    const sideband: RequestSideband = { tls, clientCertificate, acceptsServer, negotiateTls, trace }
    this.#connection.send({ type: 'dial', channel, port: port.remote, sideband })
    this.#connection.send({
      type: 'bytes',
      channel,
      bytes: formatHttpRequest({ ...request, headers }),
    })
    return response
  }

  #handleFrame(frame: ConnectionFrame): void {
    if (frame.type === 'open') this.refusal.resolve(undefined)
    if (frame.type === 'done' && this.refusal.done) this.#onLost()
    else if (frame.type === 'done')
      this.refusal.resolve((frame.response.body as Status).message ?? '')
    if (frame.type !== 'bytes' && frame.type !== 'end') return
    const pending = this.#pendingRequests.get(frame.channel)
    if (!pending) return
    if (frame.type === 'bytes') pending.bytes += frame.bytes
    else {
      this.#pendingRequests.delete(frame.channel)
      const { local, remote } = pending.port
      if (frame.error)
        this.#onLost(`an error occurred forwarding ${local} -> ${remote}: ${frame.error}`)
      else
        pending.response.resolve(
          pending.bytes === ''
            ? { status: 502, body: '' }
            : { ...parseHttpResponse(pending.bytes), ...frame.sideband },
        )
    }
  }
}
