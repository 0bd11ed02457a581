import type { Deadline } from '../api/deadline'
import type { Lease } from '../api/generated/coordination-v1'
import { addFields } from '../api/kinds/copy-on-write'
import { formatMicroTime } from '../api/machinery/time'
import { LEASES } from '../api/resources'
import { type EventCause, unknownCause } from '../sim/causes'
import type { ProcessEnv } from '../sim/process'
import { Future, firstOf, type Task, wait } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import { goQuote } from '../std/go-text'
import type { ApiClient } from './api-client'
import { apiOutageCause, candidateStopKey, versionCause } from './causes'
import type { EventRecorder } from './event-recorder'
import type { Result } from './request'
import { isConflict, isNotFound, isRefused } from './result'

export interface ElectionOptions {
  readonly namespace: string
  readonly name: string
  /** This candidate's `holderIdentity`. Must be unique among the candidates. */
  readonly identity: string
  readonly leaseDuration?: Micros
  readonly renewDeadline?: Micros
  readonly retryPeriod?: Micros
  readonly recorder?: EventRecorder | undefined
  /** Receives the message of each refused request. */
  readonly onRefused?: (message: string) => void
  readonly onStartedLeading: () => void
  /** Called when the lease is lost. The component must stop acting as the leader immediately. */
  readonly onStoppedLeading: () => void
}

/** The state of the election, as the inspection of a candidate's process returns it. */
export interface ElectionState {
  readonly leading: boolean
  readonly identity: string
  readonly holder: string
  /** When this candidate may take over. Undefined if it leads, or has observed no holder. */
  readonly expiry: Extract<Deadline, { type: 'leaseExpiry' }> | undefined
  /** The machine of the previous holder, and when the Lease left it. Undefined if it observed none. */
  readonly takeover: { readonly from: string; readonly at: Micros } | undefined
}

/**
 * Leader election with a Lease: client-go's `LeaderElector`. A candidate acquires the Lease once it
 * has not changed for its `leaseDurationSeconds`, by the candidate's own clock. The leader renews
 * it every `retryPeriod`, and stops leading if no renewal succeeds within `renewDeadline`.
 */
export class LeaderElection {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #options: ElectionOptions
  readonly #leaseDuration: Micros
  readonly #renewDeadline: Micros
  readonly #retryPeriod: Micros
  readonly #jitterMax: Micros
  #observed: Lease | undefined
  #observedAt: Micros = 0
  /** Outlasts a release, which empties `holderIdentity`. */
  #lastHolder = ''
  #takeover: ElectionState['takeover']
  #leading = false
  /** The `#observedAt` of the Lease whose expiry is in the cause record. */
  #expiredAt: Micros = -1

  constructor(env: ProcessEnv, client: ApiClient, options: ElectionOptions) {
    this.#env = env
    this.#client = client
    this.#options = options
    this.#leaseDuration = options.leaseDuration ?? seconds(15)
    this.#renewDeadline = options.renewDeadline ?? seconds(10)
    this.#retryPeriod = options.retryPeriod ?? seconds(2)
    this.#jitterMax = Math.floor((this.#retryPeriod * 6) / 5)
  }

  get leading(): boolean {
    return this.#leading
  }

  /** The last observed holder of the Lease. Empty until a Lease has been observed. */
  get holder(): string {
    return this.#observed?.spec.holderIdentity ?? ''
  }

  start(): void {
    this.#env.spawn(this.#run())
  }

  /**
   * Gives up the Lease, so that another candidate needn't wait for it to expire: client-go's
   * `ReleaseOnCancel`. The caller must exit immediately afterwards.
   */
  release(): void {
    if (!this.#leading || !this.#observed) return
    const spec = { ...this.#observed.spec, holderIdentity: '', leaseDurationSeconds: 1 }
    this.#env.spawn(this.#client.update(LEASES, { ...this.#observed, spec }))
  }

  inspect(): ElectionState {
    const { leading, holder } = this
    const { identity } = this.#options
    return { leading, identity, holder, expiry: this.#expiry(), takeover: this.#takeover }
  }

  #expiry(): ElectionState['expiry'] {
    if (this.#leading || !this.#observed || this.holder === '') return undefined
    const since = this.#observedAt
    const at = since + this.#durationOf(this.#observed)
    // One attempt may still observe the holder's last renewal, and another finds the Lease expired.
    const latest = at + 2 * (this.#retryPeriod + this.#jitterMax)
    const machine = machineOf(this.holder)
    return { type: 'leaseExpiry', lease: this.#options.name, machine, since, at, latest }
  }

  #durationOf({ spec: { leaseDurationSeconds } }: Lease): Micros {
    return leaseDurationSeconds === undefined ? this.#leaseDuration : seconds(leaseDurationSeconds)
  }

  *#run(): Task<void> {
    let renewedAt = yield* this.#acquire()
    if (this.#observed) this.#env.causes.current = versionCause(this.#env.causes, this.#observed)
    this.#startLeading()
    while (this.#env.clock.monotonic() - renewedAt < this.#renewDeadline) {
      yield* wait(this.#env.clock.sleep(this.#retryPeriod, 'election.renew'))
      const sentAt = this.#env.clock.monotonic()
      if (yield* this.#renewBy(renewedAt + this.#renewDeadline)) renewedAt = sentAt
    }
    this.#leading = false
    this.#env.note('lease.lost', this.#options.name)
    const deadline = this.#renewDeadline / seconds(1)
    this.#recordTimeout(`couldn't renew its lease for ${deadline} s`, this.#renewalFailureCause())
    this.#recordEvent('stopped leading')
    this.#options.onStoppedLeading()
  }

  /**
   * Retries until this candidate holds the lease. Returns the time at which the successful attempt
   * started, the earliest from which other candidates can count the lease duration.
   */
  *#acquire(): Task<Micros> {
    const { clock, random } = this.#env
    for (;;) {
      const sentAt = clock.monotonic()
      const acquired = yield* this.#tryAcquireOrRenew()
      if (acquired && clock.monotonic() - sentAt < this.#renewDeadline) return sentAt
      const jitter = random.below(this.#jitterMax)
      yield* wait(clock.sleep(this.#retryPeriod + jitter, 'election.retry'))
    }
  }

  /**
   * Makes one renewal attempt, and abandons it at the deadline even without a response, so that
   * this leader stops before another can start.
   */
  *#renewBy(deadline: Micros): Task<boolean> {
    const { clock } = this.#env
    const remaining = deadline - clock.monotonic()
    if (remaining <= 0) return false
    const attempt = this.#env.spawn(this.#tryAcquireOrRenew())
    const timedOut = new Future<void>()
    const timer = clock.after(remaining, () => timedOut.resolve(undefined), 'election.deadline')
    yield* wait(firstOf(attempt as Future<unknown>, timedOut as Future<unknown>))
    timer.cancel()
    return attempt.done && attempt.value === true
  }

  #startLeading(): void {
    this.#leading = true
    this.#env.note('lease.acquired', this.#options.name)
    this.#recordEvent('became leader')
    this.#options.onStartedLeading()
  }

  #recordEvent(action: string): void {
    const { recorder, identity, namespace, name } = this.#options
    recorder?.event(
      { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { namespace, name } },
      'Normal',
      'LeaderElection',
      `${identity} ${action}`,
    )
  }

  *#tryAcquireOrRenew(): Task<boolean> {
    const { namespace, name, identity } = this.#options
    const now = this.#env.clock.monotonic()
    if (this.#leading && this.#observed && now < this.#observedAt + this.#leaseDuration) {
      const renewed = yield* this.#update(this.#observed)
      if (this.#observeWrite(renewed)) return true
    }
    const found = yield* this.#client.get(LEASES, { namespace, name })
    if (!found.ok) {
      if (isNotFound(found.error))
        return this.#observeWrite(yield* this.#client.create(LEASES, this.#newLease()))
      const fields = `err=${goQuote(found.error.message)} lock="${namespace}/${name}"`
      const line = `E leaderelection.go:452] "Error retrieving lease lock" ${fields}`
      // A starting API server responds with 5xx until etcd is up, where a real one doesn't listen yet.
      if (this.#observed || found.error.code < 500) this.#env.note('program.output', line)
      if (isRefused(found.error)) this.#options.onRefused?.(found.error.message)
      return false
    }
    if (found.value.metadata.resourceVersion !== this.#observed?.metadata.resourceVersion) {
      this.#observe(found.value)
    }
    const holder = found.value.spec.holderIdentity ?? ''
    const duration = this.#durationOf(found.value)
    const isLeaseValid = this.#observedAt + duration > this.#env.clock.monotonic()
    if (holder !== '' && holder !== identity && isLeaseValid) return false
    if (holder !== '' && holder !== identity) this.#recordExpiry(holder, duration)
    const updated = yield* this.#update(found.value)
    if (!updated.ok && !isConflict(updated.error)) {
      const fields = `err=${goQuote(updated.error.message)} lock="${namespace}/${name}"`
      this.#env.note(
        'program.output',
        `E leaderelection.go:491] "Failed to update lease" ${fields}`,
      )
    }
    return this.#observeWrite(updated)
  }

  /** Records that the holder's lease ran out, because of that holder's fault if it has one. */
  #recordExpiry(holder: string, duration: Micros): void {
    if (this.#expiredAt === this.#observedAt) return
    this.#expiredAt = this.#observedAt
    const { causes, self } = this.#env
    const machine = machineOf(holder)
    const fault = causes.faults.present(machine, [self.process])
    const suspects = [
      fault,
      causes.faults.lastExit(machine, self.process),
      causes.faults.recovery(machine),
      causes.find(candidateStopKey(machine)),
    ]
    // Blame the first of them that happened around the last renewal. A later one followed from it.
    const [first] = suspects
      .flatMap((cause) => causes.step(cause?.steps[0] ?? 0) ?? [])
      .filter(({ time, verb }) => verb !== 'boot' && time >= this.#observedAt - duration)
      .sort((a, b) => a.id - b.id)
    const text = `saw that ${machine} hadn't renewed its lease for ${duration / seconds(1)} s`
    this.#recordTimeout(text, first ? { steps: [first.id] } : (fault ?? unknownCause))
  }

  /** Returns why renewals fail: etcd has no leader, or this machine has a fault. */
  #renewalFailureCause(): EventCause {
    const { causes, self } = this.#env
    return apiOutageCause(causes, self.machine)
  }

  #recordTimeout(text: string, cause: EventCause): void {
    const { causes, self } = this.#env
    const { namespace, name } = this.#options
    const object = { kind: 'Lease', namespace, name }
    causes.current = cause
    const { actor, machine, pod } = this.#client.sender
    causes.enter({ actor: pod ? actor : self.process, machine, pod, verb: 'timeout', object, text })
  }

  /** Records the Lease that a successful write returned. Returns whether the write succeeded. */
  #observeWrite(written: Result<Lease>): boolean {
    if (!written.ok && isRefused(written.error)) this.#options.onRefused?.(written.error.message)
    if (written.ok) this.#observe(written.value)
    return written.ok
  }

  #observe(lease: Lease): void {
    this.#observed = lease
    this.#observedAt = this.#env.clock.monotonic()
    if (this.holder === '' || this.holder === this.#lastHolder) return
    if (this.#lastHolder)
      this.#takeover = { from: machineOf(this.#lastHolder), at: this.#observedAt }
    this.#lastHolder = this.holder
  }

  #update(lease: Lease): Task<Result<Lease>> {
    const now = formatMicroTime(this.#env.clock.wall())
    const { identity } = this.#options
    const isHolder = lease.spec.holderIdentity === identity
    return this.#client.update(LEASES, {
      ...lease,
      spec: addFields(lease.spec, {
        holderIdentity: identity,
        leaseDurationSeconds: Math.floor(this.#leaseDuration / seconds(1)),
        acquireTime: isHolder ? lease.spec.acquireTime : now,
        renewTime: now,
        leaseTransitions: (lease.spec.leaseTransitions ?? 0) + (isHolder ? 0 : 1),
      }),
    })
  }

  #newLease(): object {
    const { namespace, name, identity } = this.#options
    const now = formatMicroTime(this.#env.clock.wall())
    return {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { namespace, name },
      spec: {
        holderIdentity: identity,
        leaseDurationSeconds: Math.floor(this.#leaseDuration / seconds(1)),
        acquireTime: now,
        renewTime: now,
        leaseTransitions: 0,
      },
    }
  }
}

interface ComponentCandidate {
  readonly name: string
  readonly hostname?: string
  readonly lead: () => void
  /** The component's last log line after it has lost the lease. */
  readonly lostLine: string
}

/**
 * The leader election of a control plane component, on the Lease of its name in kube-system. The
 * winner runs `lead`, and exits with code 1 if it loses the lease.
 */
export function componentElection(
  env: ProcessEnv,
  client: ApiClient,
  { lead, hostname, lostLine, ...options }: Partial<ElectionOptions> & ComponentCandidate,
): LeaderElection {
  return new LeaderElection(env, client, {
    namespace: 'kube-system',
    identity: candidateIdentity(env, hostname),
    ...options,
    onStartedLeading: lead,
    onStoppedLeading: () => {
      env.note('program.output', lostLine)
      env.exit(1)
    },
  })
}

/** A candidate's `holderIdentity`: its host name and a random (version 4) UUID. */
export function candidateIdentity({ self, random }: ProcessEnv, hostname = self.machine): string {
  const hex = (digits: number) => random.next32().toString(16).padStart(8, '0').slice(0, digits)
  const variant = '89ab'[random.below(4)]
  const uuid = `${hex(8)}-${hex(4)}-4${hex(3)}-${variant}${hex(3)}-${hex(8)}${hex(4)}`
  return `${hostname}_${uuid}`
}

const machineOf = (identity: string): string => identity.split('_')[0] as string
