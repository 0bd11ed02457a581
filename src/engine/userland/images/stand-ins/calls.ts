// Makes the calls that `findCalls` finds for a stand-in: for each request, or else every few seconds.

import type { Container } from '../../../api/generated/core-v1'
import type { Behavior } from '../../../lab/calls/behavior'
import type { ServiceCall, Services } from '../../../lab/calls/call'
import { callsByItself, findCalls } from '../../../lab/calls/find-calls'
import { isDatabase, wordsOf } from '../../../lab/calls/keys'
import { isOtherProtocol } from '../../../lab/calls/protocol-ports'
import { Future } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import type {
  HttpRequest,
  HttpResponse,
  NetworkError,
  NetworkResult,
  PortService,
} from '../../net/network'
import { RequestChain } from '../../net/request-chain'
import { Stop } from '../../net/visit'
import type { Computer, StandIn } from '../../shell/process'
import { slashTime } from '../servers/times'
import { AddressCache } from './address-cache'
import { checkKindOf } from './checks'
import { ConnectionPool } from './connection-pool'
import { failureResponse } from './guessed-service'
import { chargeStatedMemory, mainPid, respondAsStated } from './stated-behavior'

const ownCallsPeriod = seconds(5)
const connectTimeout = seconds(2)
const responseTimeout = seconds(10)
const startTime = seconds(3)
/** How long before a probe could kill it a stand-in listens. */
const probeMargin = millis(500)

const errorTexts: { readonly [error in NetworkError]: string } = {
  refused: 'connection refused',
  timeout: 'i/o timeout',
  reset: 'connection reset by peer',
  unreachable: 'no route to host',
  name: 'no such host',
  again: 'temporary failure in name resolution',
}

const errorTextOf = ({ fault, reason }: NetworkResult<never> & { ok: false }): string =>
  reason === undefined ? errorTexts[fault] : reason || 'EOF'

const noBehavior: Behavior = {}

interface Attempt {
  readonly stop: Stop
  readonly chain: RequestChain
  /** 0 for the first attempt. */
  readonly retry: number
}

type Sending = Pick<HttpRequest, 'chain' | 'connection'> & { readonly isConnectOnly?: boolean }
type OnCallEnd = (failure: string | undefined) => void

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
  if (standIn.behavior?.start !== undefined) return 0
  // The containers share their ports, so another container's probe may reach this one.
  return Math.min(...standIn.caller.spec.containers.map(safeDelay))
}

/** Returns the rest of a stand-in's stated `start`. Not positive if it may listen now. */
export function timeUntilStart(computer: Computer): Micros {
  const { behavior, startedAt = 0 } = computer.standIn ?? {}
  return behavior?.start ? startedAt + behavior.start - computer.now() : 0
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
  readonly #behavior: Behavior
  readonly #addresses: AddressCache
  /** The pools of the databases that it calls, by host and port. */
  readonly #pools = new Map<string, ConnectionPool>()
  /** The calls for the latest list of Services. */
  #found: { readonly services: Services; readonly calls: readonly ServiceCall[] } | undefined

  constructor(computer: Computer, standIn: StandIn) {
    this.#computer = computer
    this.#standIn = standIn
    this.#behavior = standIn.behavior ?? noBehavior
    this.#addresses = new AddressCache(computer)
    if (this.#behavior.connections) computer.sleep(millis(1)).onDone(() => this.#fillPools())
    chargeStatedMemory(computer, this.#behavior)
    if (this.#callsByItself && findCalls(standIn.caller, standIn.services()).length > 0) {
      // A container that is woken replays its start, in which it must send nothing.
      computer.sleep(millis(1)).onDone(() => this.#repeatCalls())
    }
  }

  get #callsByItself(): boolean {
    return callsByItself(this.#standIn.caller, this.#standIn.services())
  }

  get #calls(): readonly ServiceCall[] {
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

  /** Opens the connections that the pools lack, now and every few seconds. */
  #fillPools(): void {
    for (const call of this.#calls) {
      this.#poolOf(call)?.fill((onEnd) => {
        const connection = this.#computer.network.openConnection(mainPid(this.#computer))
        this.#send(call, { connection, isConnectOnly: true }, (failure) => {
          if (failure) this.#log(failure)
          onEnd(connection)
        })
      })
    }
    this.#computer.sleep(ownCallsPeriod).onDone(() => this.#fillPools())
  }

  #poolOf({ host, port }: ServiceCall): ConnectionPool | undefined {
    const { connections } = this.#behavior
    if (!connections || !(isOtherProtocol(port ?? 0) || isDatabase(wordsOf(host), port)))
      return undefined
    const pool = this.#pools.get(`${host}:${port}`) ?? new ConnectionPool(connections)
    this.#pools.set(`${host}:${port}`, pool)
    return pool
  }

  wrap(service: PortService): PortService {
    const { http } = service
    if (!http) return service
    const respond = (request: HttpRequest, from: string) => {
      const check = checkKindOf(this.#computer, this.#standIn.caller.container, request, from)
      const makesCalls = !check || (check === 'health' && this.#behavior.health === 'calls')
      const failure = makesCalls ? this.#visit(request) : undefined
      const answer = (reason?: string) => {
        const own = () => (reason ? this.#fail(request, reason) : http.call(service, request, from))
        if (check || this.#behavior === noBehavior) return own()
        return respondAsStated(this.#computer, this.#behavior, { request, own })
      }
      if (!failure) return answer()
      const response = new Future<HttpResponse>()
      failure.onDone((reason) => {
        const own = answer(reason)
        if (own instanceof Future) own.onDone((value) => response.resolve(value))
        else response.resolve(own)
      })
      return response
    }
    return { ...service, http: respond, isStandIn: true }
  }

  #fail(request: HttpRequest, reason: string): HttpResponse {
    request.trace?.recordFailedCall()
    return failureResponse(this.#computer, request, reason)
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
      this.#call(call, { stop, chain, retry: 0 }, (failure) => {
        if (call.isOptional) return
        failures[index] = failure
        if (--pendingCount === 0) stop.failure.resolve(failures.find(Boolean))
      })
    }
  }

  /** Makes a call, and repeats it at once after a failure, as often as the behavior allows. */
  #call(call: ServiceCall, { stop, chain, retry }: Attempt, onEnd: OnCallEnd): void {
    const { retries = 0 } = this.#behavior
    const connection = this.#poolOf(call)?.next()
    this.#send(call, { chain: chain.from(stop), connection }, (failure) => {
      const next = failure && retry < retries ? stop.retry() : undefined
      if (failure) this.#log(next ? `${failure}; retry ${retry + 1} of ${retries}` : failure)
      if (next) this.#call(call, { stop: next, chain, retry: retry + 1 }, onEnd)
      else onEnd(failure)
    })
  }

  #send(
    call: ServiceCall,
    { chain, connection, isConnectOnly = false }: Sending,
    onEnd: OnCallEnd,
  ): void {
    const { host, port = 80, isOptional, source } = call
    const { timeout = responseTimeout } = this.#behavior
    const request: HttpRequest = {
      method: 'GET',
      path: '/',
      headers: { host: `${host}:${port}`, 'user-agent': 'kubarium-stand-in', accept: '*/*' },
      body: '',
      chain,
      connection,
      connectTimeout: Math.min(connectTimeout, timeout),
      call: {
        isOptional,
        isHttp: !isOtherProtocol(port),
        isConnectOnly,
        address: this.#addresses.get(host),
      },
    }
    const limit = isConnectOnly ? connectTimeout : timeout
    this.#computer.network.http(host, port, request, limit).onDone((result) => {
      if (result.ok && result.value.status < 500) return onEnd(undefined)
      if (!result.ok) this.#addresses.refresh(host)
      const error = result.ok ? `status ${result.value.status}` : errorTextOf(result)
      const kind = `${source.type === 'annotation' ? '' : 'guessed '}${isOptional ? 'optional ' : ''}`
      const address = call.port === undefined ? host : `${host}:${port}`
      onEnd(`the ${kind}${isConnectOnly ? 'connection' : 'call'} to ${address} failed: ${error}`)
    })
  }

  #log(text: string): void {
    this.#standIn.log(`${slashTime(this.#computer.now())} kubarium: ${text}`)
  }
}
