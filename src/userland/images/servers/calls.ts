// Makes the calls that `findCalls` finds for a stand-in: for each request, or else every few seconds.
import type { Container } from '../../../api/generated/core-v1'
import type { Call, Services } from '../../../lab/calls/call'
import { callsByItself, findCalls } from '../../../lab/calls/find-calls'
import { isOtherProtocol } from '../../../lab/calls/protocol-ports'
import { Future } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import type { HttpRequest, HttpResponse, NetworkError, PortService } from '../../net/network'
import { RequestChain } from '../../net/request-chain'
import { Stop } from '../../net/visit'
import type { Computer, StandIn } from '../../shell/process'
import { AddressCache } from './address-cache'
import { withGuessedTls } from './guessed-service'
import { pathOf, textResponse } from './http'
import { slashTime } from './times'

const ownCallsPeriod = seconds(5)
const connectTimeout = seconds(2)
const responseTimeout = seconds(10)
const startTime = seconds(3)
/** How long before a probe could kill it a stand-in listens. */
const probeMargin = millis(500)

/** Matches the paths that scripts and monitors poll. Real programs differ in what those check. */
const healthPath = /\/(health(z|check)?|read(y|yz|iness)|live(z|ness)?|ping|metrics)(\/|$)/i

const errorTexts: { readonly [error in NetworkError]: string } = {
  refused: 'connection refused',
  timeout: 'i/o timeout',
  reset: 'connection reset by peer',
  unreachable: 'no route to host',
  name: 'no such host',
  again: 'temporary failure in name resolution',
}

/** The calls of each running container, which its ports share. */
const byComputer = new WeakMap<Computer, StandInCalls>()

/** Starts a container's calls, once. Undefined if it isn't a stand-in, or the cluster has no calls. */
export function startCalls(computer: Computer): StandInCalls | undefined {
  const { standIn } = computer
  if (!standIn) return undefined
  const calls = byComputer.get(computer) ?? new StandInCalls(computer, standIn)
  byComputer.set(computer, calls)
  return calls
}

/** Wraps a port's handlers so that each request makes the container's calls, if it has any. */
export const withCalls = (computer: Computer, service: PortService): PortService =>
  startCalls(computer)?.wrap(service) ?? service

/**
 * Returns how long a stand-in takes to listen, which is less than usual if a probe would kill a container.
 * Undefined for other containers.
 */
export function startDelay({ standIn }: Computer): Micros | undefined {
  if (!standIn) return undefined
  // The containers share their ports, so another container's probe may reach this one.
  return Math.min(...standIn.caller.spec.containers.map(safeDelay))
}

function safeDelay({ startupProbe, livenessProbe, lifecycle }: Container): Micros {
  if (lifecycle?.postStart) return 0
  const probe = startupProbe ?? livenessProbe
  if (!probe) return startTime
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe
  const earliestKill = seconds(initialDelaySeconds + (failureThreshold - 1) * periodSeconds)
  return Math.max(0, Math.min(startTime, earliestKill - probeMargin))
}

class StandInCalls {
  readonly #computer: Computer
  readonly #standIn: StandIn
  readonly #addresses: AddressCache
  /** The calls for the latest list of Services. */
  #found: { readonly services: Services; readonly calls: readonly Call[] } | undefined

  constructor(computer: Computer, standIn: StandIn) {
    this.#computer = computer
    this.#standIn = standIn
    this.#addresses = new AddressCache(computer)
    if (this.#callsByItself && findCalls(standIn.caller, standIn.services()).length > 0) {
      // A container that is woken replays its start, in which it must send nothing.
      computer.sleep(millis(1)).onDone(() => this.#repeatCalls())
    }
  }

  get #callsByItself(): boolean {
    return callsByItself(this.#standIn.caller, this.#standIn.services())
  }

  get #calls(): readonly Call[] {
    const services = this.#standIn.services()
    if (this.#found?.services !== services) {
      const all = findCalls(this.#standIn.caller, services)
      this.#found = { services, calls: all.filter(({ target }) => target.type !== 'not simulated') }
    }
    return this.#found.calls
  }

  #repeatCalls(): void {
    if (this.#callsByItself) this.#callAll(new Stop(this), new RequestChain())
    this.#computer.sleep(ownCallsPeriod).onDone(() => this.#repeatCalls())
  }

  wrap(service: PortService): PortService {
    const { http } = service
    if (!http) return service
    const respond = (request: HttpRequest, from: string) => {
      const failure = this.#isCheck(request, from) ? undefined : this.#visit(request)
      if (!failure) return http.call(service, request, from)
      const response = new Future<HttpResponse>()
      failure.onDone((reason) => {
        const own = reason ? this.#fail(request, reason) : http.call(service, request, from)
        if (own instanceof Future) own.onDone((value) => response.resolve(value))
        else response.resolve(own)
      })
      return response
    }
    return { ...service, http: respond, isStandIn: true }
  }

  #fail(request: HttpRequest, reason: string): HttpResponse {
    request.trace?.recordFailedCall()
    return withGuessedTls(this.#computer, request, textResponse(`kubarium: ${reason}\n`, 500))
  }

  /** Whether a request is a probe, a hook, a health check, or comes from the API server. */
  #isCheck(request: HttpRequest, from: string): boolean {
    const { headers, chain } = request
    const agent = headers['user-agent']
    const { startupProbe, livenessProbe, readinessProbe } = this.#standIn.caller.container
    const isProbeAgent = [startupProbe, livenessProbe, readinessProbe].some((probe) =>
      probe?.httpGet?.httpHeaders?.some(
        ({ name, value }) => name.toLowerCase() === 'user-agent' && value === (agent ?? ''),
      ),
    )
    // An exec probe runs curl in the pod. A proxy in the pod passes on a longer chain.
    const isExec =
      chain?.isFirst === true && ['127.0.0.1', '::1', this.#computer.network.address].includes(from)
    return (
      isProbeAgent ||
      isExec ||
      agent?.startsWith('kube-') === true ||
      'x-remote-user' in headers ||
      healthPath.test(pathOf(request))
    )
  }

  /** Returns the result of the calls for a request. Undefined if the response needs none. */
  #visit({ chain = new RequestChain() }: HttpRequest): Stop['failure'] | undefined {
    if (this.#calls.length === 0 || chain.isNearLimit) return undefined
    const { stop: caller } = chain
    const earlier = caller?.find(this)
    if (earlier) return caller?.waitFor(earlier) ? earlier.failure : undefined
    const stop = new Stop(this, caller)
    this.#callAll(stop, chain)
    return stop.failure
  }

  /** Makes all calls at once, and waits for the required ones. */
  #callAll(stop: Stop, chain: RequestChain): void {
    const calls = this.#calls
      .toSorted((a, b) => Number(a.isOptional) - Number(b.isOptional))
      .filter(() => stop.takeCall())
    const failures: (string | undefined)[] = []
    let pendingCount = calls.filter(({ isOptional }) => !isOptional).length
    if (pendingCount === 0) stop.failure.resolve(undefined)
    for (const [index, call] of calls.entries()) {
      this.#call(call, chain.from(stop), (failure) => {
        if (failure) this.#standIn.log(`${slashTime(this.#computer.now())} kubarium: ${failure}`)
        if (call.isOptional) return
        failures[index] = failure
        if (--pendingCount === 0) stop.failure.resolve(failures.find(Boolean))
      })
    }
  }

  #call(call: Call, chain: RequestChain, onEnd: (failure: string | undefined) => void): void {
    const { host, port = 80, isOptional, source } = call
    const request: HttpRequest = {
      method: 'GET',
      path: '/',
      headers: { host: `${host}:${port}`, 'user-agent': 'kubarium-stand-in', accept: '*/*' },
      body: '',
      chain,
      call: {
        isOptional,
        isHttp: !isOtherProtocol(port),
        connectTimeout,
        address: this.#addresses.get(host),
      },
    }
    this.#computer.network.http(host, port, request, responseTimeout).onDone((result) => {
      if (result.ok && result.value.status < 500) return onEnd(undefined)
      if (!result.ok) this.#addresses.refresh(host)
      const error = result.ok ? `status ${result.value.status}` : errorTexts[result.fault]
      const kind = `${source.type === 'annotation' ? '' : 'guessed '}${isOptional ? 'optional ' : ''}`
      const address = call.port === undefined ? host : `${host}:${port}`
      onEnd(`the ${kind}call to ${address} failed: ${error}`)
    })
  }
}
