import type { KubeObject, ResourceRef } from '#engine/api/object'
import { ApiClient } from '#engine/client/api-client'
import type { WatchEvent } from '#engine/client/request'
import { apiServerPort } from '#engine/client/wire'
import { administrator } from '#engine/cluster/outside'
import { type ClientTls, EtcdClient } from '#engine/control-plane/etcd/client'
import type { MachineProcess, ProcessEnv } from '#engine/sim/process'
import type { Simulation } from '#engine/sim/simulation'
import { Future, type Task, wait } from '#engine/sim/task'
import { type Micros, millis, seconds } from '#engine/sim/time'
import { ApiStreamChecker } from './api-history'
import { EtcdHistory, type HistoryStream } from './etcd-history'
import type { InvariantReporter } from './reporter'

const retryDelay: Micros = millis(500)
const progressInterval: Micros = seconds(5)
/** The timeout of each API watch. It is short, so that a run resumes many watches. */
const watchTimeoutSeconds = 25
export const observerName = 'observer'

/**
 * Watches every etcd member and every API server separately, and feeds the checkers. It runs on its
 * own machine, which is not part of the cluster and is not a target of faults.
 */
export class Observer implements MachineProcess {
  readonly env: ProcessEnv
  readonly #masters: readonly string[]
  readonly #watched: readonly ResourceRef[]
  readonly #reporter: InvariantReporter
  readonly #history: EtcdHistory
  readonly #tls: ClientTls
  readonly streams: ApiStreamChecker[] = []

  constructor(
    env: ProcessEnv,
    options: {
      readonly masters: readonly string[]
      readonly watched: readonly ResourceRef[]
      readonly reporter: InvariantReporter
      readonly history: EtcdHistory
      readonly tls: ClientTls
    },
  ) {
    this.env = env
    this.#masters = options.masters
    this.#watched = options.watched
    this.#reporter = options.reporter
    this.#history = options.history
    this.#tls = options.tls
    this.#history.onRevision(() => {
      for (const stream of this.streams) stream.catchUp()
    })
  }

  start(): void {
    for (const member of this.#masters) {
      const stream = { member, next: EtcdHistory.firstRevision }
      this.env.spawn(this.#watchEtcd(stream))
      for (const ref of this.#watched) this.env.spawn(this.#watchApi(member, ref))
    }
  }

  *#watchEtcd(stream: HistoryStream): Task<void> {
    const client = new EtcdClient(this.env, [stream.member], { tls: this.#tls })
    for (;;) {
      const ended = new Future<void>()
      const request = {
        key: '/',
        rangeEnd: '0',
        startRevision: stream.next,
        prevKv: true,
      }
      const handle = client.watch(request, {
        onEvents: (events, revision) => this.#history.addBatch(stream, events, revision),
        onProgress: (revision) => this.#history.checkProgress(stream, revision),
        onClosed: (reason) => {
          this.#reporter.sometimes('an etcd watch was closed')
          if (reason.reason === 'compacted') {
            const nextRevision = this.#history.revision + 1
            this.#reporter.assert(reason.compactRevision <= nextRevision, 'M10', 'history was lost')
            stream.next = reason.compactRevision
          }
          ended.resolve(undefined)
        },
      })
      this.#requestProgressPeriodically(handle, ended)
      yield* wait(ended)
      yield* wait(this.env.clock.sleep(retryDelay))
    }
  }

  #requestProgressPeriodically(handle: { requestProgress(): void }, ended: Future<void>): void {
    this.env.clock.after(progressInterval, () => {
      if (ended.done) return
      handle.requestProgress()
      this.#requestProgressPeriodically(handle, ended)
    })
  }

  *#watchApi(master: string, ref: ResourceRef): Task<void> {
    const client = new ApiClient(this.env, {
      server: `${master}:${apiServerPort}`,
      identity: administrator,
      userAgent: observerName,
    })
    for (;;) {
      const from = this.env.random.chance(500) ? { resourceVersion: '0' } : {}
      const listed = yield* client.list(ref, from)
      if (listed.ok) {
        const stream = new ApiStreamChecker(this.#reporter, this.#history, master, ref)
        this.streams.push(stream)
        const { resourceVersion } = listed.value.metadata
        stream.onList(listed.value.items, Number(resourceVersion))
        yield* this.#watchUntilExpired(client, ref, stream, resourceVersion)
        stream.catchUp()
        this.streams.splice(this.streams.indexOf(stream), 1)
      }
      yield* wait(this.env.clock.sleep(retryDelay))
    }
  }

  /**
   * Watches a resource and resumes from the last resourceVersion, until the server reports that the
   * version has expired.
   */
  *#watchUntilExpired(
    client: ApiClient,
    ref: ResourceRef,
    stream: ApiStreamChecker,
    from: string,
  ): Task<void> {
    let resourceVersion = from
    for (let resumed = 0; ; resumed++) {
      if (resumed > 0) this.#reporter.sometimes('an API watch was resumed')
      const ended = new Future<boolean>()
      const options = { resourceVersion, timeoutSeconds: watchTimeoutSeconds }
      const handle = client.watch(ref, options, {
        onEvent: (event: WatchEvent<KubeObject>) => {
          if (ended.done) return
          if (event.type === 'ERROR') {
            handle.close()
            ended.resolve(false)
            return
          }
          resourceVersion = event.object.metadata.resourceVersion ?? ''
          stream.onEvent(event)
        },
        onClose: ({ status }) => ended.resolve(status !== 410),
      })
      if (!(yield* wait(ended))) {
        this.#reporter.sometimes('an API watch expired (410)')
        return
      }
      this.#reporter.sometimes('an API watch was closed')
      yield* wait(this.env.clock.sleep(retryDelay))
    }
  }
}

/** Adds the observer's machine to a simulation and powers it on. */
export function addObserver(sim: Simulation, factory: (env: ProcessEnv) => MachineProcess): void {
  const machine = sim.addMachine({
    id: observerName,
    ip: '192.168.255.253',
    bootMicros: millis(1),
    boot: (host) => void host.start(observerName, factory),
  })
  sim.inject('observer.start', () => machine.powerOn())
}
