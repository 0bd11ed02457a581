import { describe, expect, it } from 'vitest'
import { apiFixture } from '../../testing/fixtures/api-fixture'
import type { Pod } from '../api/generated/core-v1'
import { CONFIGMAPS, PODS } from '../api/resources'
import type { StreamEnd } from '../sim/network'
import type { MachineProcess, ProcessEnv } from '../sim/process'
import { Simulation } from '../sim/simulation'
import { type Micros, millis, seconds } from '../sim/time'
import { ApiClient, type ObjectList } from './api-client'
import { Informer } from './informer'
import type { ApiResponse, WatchEvent } from './request'
import { isResourceVersionTooLarge } from './result'
import { apiServerPort, type WatchFrame, type WireRequest } from './wire'

type ScriptedList = ApiResponse | 'late'
type ScriptedWatch = readonly (WatchFrame | 'break')[] | 'refuse'

const pod = (name: string, version: number): Pod =>
  ({ metadata: { name, namespace: 'default', uid: name, resourceVersion: String(version) } }) as Pod

const list = (version: number, ...items: readonly Pod[]): ApiResponse => ({
  status: 200,
  body: { kind: 'PodList', metadata: { resourceVersion: String(version) }, items },
})

const errorResponse = (code: number, reason: string): ApiResponse => ({
  status: code,
  body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', code, reason },
})

const normalEnd: ApiResponse = { status: 200, body: undefined }
const expired = errorResponse(410, 'Expired')
const open: WatchFrame = { type: 'open' }
const events = (...items: readonly WatchEvent[]): WatchFrame => ({ type: 'events', events: items })
const end = (response: ApiResponse): WatchFrame => ({ type: 'end', response })
/** A list as a streaming watch delivers it: an ADDED event per object, then a bookmark. */
const initialEvents = ({ items, metadata }: ObjectList<Pod>): WatchFrame =>
  events(...items.map((object) => ({ type: 'ADDED' as const, object })), {
    type: 'BOOKMARK',
    object: { metadata } as Pod,
  })
const added = (name: string, version: number): WatchEvent => ({
  type: 'ADDED',
  object: pod(name, version),
})

/** A fake API server that sends scripted responses and records the requests. */
class ScriptedServer implements MachineProcess {
  readonly requests: string[] = []
  readonly times: Micros[] = []
  readonly #env: ProcessEnv
  readonly #lists: ScriptedList[]
  readonly #watches: ScriptedWatch[]

  constructor(env: ProcessEnv, lists: readonly ScriptedList[], watches: readonly ScriptedWatch[]) {
    this.#env = env
    this.#lists = [...lists]
    this.#watches = [...watches]
  }

  start(): void {
    this.#env.network.listen(apiServerPort, {
      onCall: (_, reply) => reply(list(5)),
      onStream: (request, stream) => {
        const isList = (request as WireRequest).request.query?.sendInitialEvents === 'true'
        this.#recordRequest(isList ? 'list' : 'watch', request as WireRequest)
        if (isList) {
          const response = this.#lists.shift() ?? list(99)
          if (response === 'late') {
            this.#env.clock.after(seconds(30), () =>
              stream.send(initialEvents(list(5).body as ObjectList<Pod>)),
            )
            return
          }
          if (response.status !== 200) {
            stream.send(end(response))
            return
          }
          stream.send(initialEvents(response.body as ObjectList<Pod>))
        }
        const script = this.#watches.shift() ?? [open]
        if (script === 'refuse') stream.send(end(errorResponse(500, 'InternalError')))
        else for (const frame of script) this.#sendFrame(stream, frame)
      },
    })
  }

  #sendFrame(stream: StreamEnd, frame: WatchFrame | 'break'): void {
    if (frame === 'break') stream.close()
    else stream.send(frame)
  }

  #recordRequest(verb: string, { request }: WireRequest): void {
    this.requests.push(`${verb} ${request.query?.resourceVersion ?? 'latest'}`)
    this.times.push(this.#env.clock.monotonic())
  }
}

/**
 * Runs an informer against a scripted server for some virtual time, and returns the resulting
 * state.
 */
function runScript(
  lists: readonly ScriptedList[],
  watches: readonly ScriptedWatch[],
  duration: Micros = seconds(20),
) {
  const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 500, freezes: true })
  let server: ScriptedServer | undefined
  let informer: Informer<Pod> | undefined
  const add = (id: string, start: (env: ProcessEnv) => MachineProcess) => {
    const boot = { id, ip: id, bootMicros: 1 }
    sim.addMachine({ ...boot, boot: (host) => void host.start(id, start) }).powerOn()
  }
  add('server', (env) => {
    server = new ScriptedServer(env, lists, watches)
    return server
  })
  add('client', (env) => {
    const address = `server:${apiServerPort}`
    const identity = { user: 'test', groups: [] }
    const client = new ApiClient(env, { server: address, identity, userAgent: 'test' })
    informer = new Informer(env, client, PODS)
    const { start } = { start: () => informer?.start() }
    return { start: () => void env.clock.after(millis(1), start) }
  })
  sim.runUntil(duration)
  const { requests, times } = server as unknown as ScriptedServer
  const { store, hasSynced } = informer as unknown as Informer<Pod>
  const names = [...store.values()].map(({ metadata }) => metadata.name)
  return { requests, times, names, store, hasSynced }
}

describe('informer', () => {
  it.each<
    [
      string,
      readonly ScriptedList[],
      readonly ScriptedWatch[],
      readonly string[],
      readonly string[],
    ]
  >([
    [
      'C7 lists, and receives changes on the same stream',
      [list(5, pod('a', 3))],
      [[open, events(added('b', 6))]],
      ['list 0'],
      ['a', 'b'],
    ],
    [
      'C7 reopens a broken watch without a relist',
      [list(5)],
      [[open, events(added('b', 6)), 'break'], [open]],
      ['list 0', 'watch 6'],
      ['b'],
    ],
    [
      'C7 reopens a rejected watch',
      [list(5)],
      [['break'], 'refuse', ['break']],
      ['list 0', 'watch 5', 'watch 5', 'watch 5'],
      [],
    ],
    [
      'C6 C7 relists from the last resourceVersion after a 410 in the stream',
      [list(5, pod('a', 3)), list(8, pod('b', 6))],
      [[open, events(added('b', 6), { type: 'ERROR', object: expired.body })], [open]],
      ['list 0', 'list 6'],
      ['b'],
    ],
    [
      'C6 C7 relists from the last resourceVersion after a 410 response',
      [list(5), list(8)],
      [[end(expired)], [open]],
      ['list 0', 'list 5'],
      [],
    ],
    [
      'C6 lists the latest state if the resourceVersion has expired',
      [list(5), expired, list(9, pod('a', 9))],
      [[end(expired)], [open]],
      ['list 0', 'list 5', 'list latest'],
      ['a'],
    ],
    [
      'C6 lists the latest state if the resourceVersion is too large',
      [list(5), errorResponse(504, 'Timeout'), list(9)],
      [[end(expired)], [open]],
      ['list 0', 'list 5', 'list latest'],
      [],
    ],
    [
      'C8 does not back off after a watch that delivered an event and ended normally',
      [list(5)],
      [[open, events(added('b', 6)), end(normalEnd)], [open]],
      ['list 0', 'watch 6'],
      ['b'],
    ],
  ])('%s', (_, lists, watches, requests, names) => {
    const result = runScript(lists, watches)
    expect(result.requests).toEqual(requests)
    expect(result.names).toEqual(names)
    expect(result.hasSynced.done).toBe(true)
  })

  it.each<[string, readonly ScriptedList[], readonly ScriptedWatch[]]>([
    ['lists', Array.from({ length: 9 }, () => errorResponse(500, 'InternalError')), []],
    [
      'watches',
      [list(5)],
      [[end(normalEnd)], ...Array.from({ length: 9 }, () => ['break'] as const)],
    ],
    [
      'watches that end at once',
      [list(5)],
      Array.from({ length: 9 }, () => [open, end(normalEnd)]),
    ],
  ])(
    'C8 backs off from 800 ms, doubling to 30 s, with up to 100 % jitter, between %s',
    (_, ...script) => {
      const { times, requests } = runScript(...script, seconds(300))
      const failing = times.filter((_, i) => requests[i] === requests.at(1))
      const waits = failing.slice(1, 9).map((at, i) => at - (failing[i] as Micros))
      waits.forEach((waited, i) => {
        const base = Math.min(millis(800) * 2 ** i, seconds(30))
        expect(waited).toBeGreaterThanOrEqual(base)
        expect(waited).toBeLessThan(2 * base + millis(20))
      })
      expect(waits).toHaveLength(8)
    },
  )

  it('C8 keeps increasing the backoff while lists succeed and watches expire', () => {
    const rounds = 6
    const lists = Array.from({ length: rounds }, (_, i) => list(5 + i))
    const { times, requests } = runScript(
      lists,
      Array(rounds - 1).fill([end(expired)]),
      seconds(120),
    )
    const listed = times.filter((_, i) => requests[i]?.startsWith('list'))
    expect(listed).toHaveLength(rounds)
    const last = (listed[rounds - 1] as Micros) - (listed[rounds - 2] as Micros)
    expect(last).toBeGreaterThanOrEqual(millis(800) * 2 ** (rounds - 2))
  })

  it('C8 keeps increasing the backoff while lists succeed and watches are forbidden', () => {
    const forbidden = errorResponse(403, 'Forbidden')
    const { times, hasSynced } = runScript(
      Array(20).fill(forbidden),
      Array(20).fill([end(forbidden)]),
    )
    expect(hasSynced.done).toBe(true)
    expect(times.filter((time) => time > seconds(12)).length).toBeLessThanOrEqual(2)
  })

  it('C9 has synced after the first list, however late it arrives', () => {
    const early = runScript(['late'], [], seconds(29))
    expect(early.hasSynced.done).toBe(false)
    const later = runScript(['late'], [], seconds(35))
    expect(later.hasSynced.done).toBe(true)
  })

  it('C6 recognizes the API server’s error for a resourceVersion that is too large', () => {
    const api = apiFixture()
    const listed = api.runTask(api.client.list(CONFIGMAPS, { resourceVersion: '1000000' }))
    expect(listed.ok ? undefined : isResourceVersionTooLarge(listed.error)).toBe(true)
  })
})
