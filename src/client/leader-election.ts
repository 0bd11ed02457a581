import type { Lease } from '../api/generated/coordination-v1'
import { formatMicroTime } from '../api/machinery/time'
import { LEASES } from '../api/resources'
import type { ProcessEnv } from '../sim/process'
import { Future, firstOf, type Task, wait } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import type { ApiClient } from './api-client'
import type { EventRecorder } from './event-recorder'
import type { Result } from './request'
import { isNotFound } from './result'

export interface ElectionOptions {
  readonly namespace: string
  readonly name: string
  /** This candidate's `holderIdentity`. Must be unique among the candidates. */
  readonly identity: string
  readonly leaseDuration?: Micros
  readonly renewDeadline?: Micros
  readonly retryPeriod?: Micros
  readonly recorder?: EventRecorder | undefined
  readonly onStartedLeading: () => void
  /** Called when the lease is lost. The component must stop acting as the leader immediately. */
  readonly onStoppedLeading: () => void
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
  #observed: Lease | undefined
  #observedAt: Micros = 0
  #leading = false

  constructor(env: ProcessEnv, client: ApiClient, options: ElectionOptions) {
    this.#env = env
    this.#client = client
    this.#options = options
    this.#leaseDuration = options.leaseDuration ?? seconds(15)
    this.#renewDeadline = options.renewDeadline ?? seconds(10)
    this.#retryPeriod = options.retryPeriod ?? seconds(2)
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

  /** The state of the election, shown when the candidate's process is inspected. */
  inspect(): { leading: boolean; identity: string; holder: string } {
    return { leading: this.#leading, identity: this.#options.identity, holder: this.holder }
  }

  *#run(): Task<void> {
    let renewedAt = yield* this.#acquire()
    this.#startLeading()
    while (this.#env.clock.monotonic() - renewedAt < this.#renewDeadline) {
      yield* wait(this.#env.clock.sleep(this.#retryPeriod, 'election.renew'))
      const sentAt = this.#env.clock.monotonic()
      if (yield* this.#renewBy(renewedAt + this.#renewDeadline)) renewedAt = sentAt
    }
    this.#leading = false
    this.#env.note('lease.lost', this.#options.name)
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
      const jitter = random.below(Math.floor((this.#retryPeriod * 6) / 5))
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
      if (!isNotFound(found.error)) return false
      return this.#observeWrite(yield* this.#client.create(LEASES, this.#newLease()))
    }
    if (found.value.metadata.resourceVersion !== this.#observed?.metadata.resourceVersion) {
      this.#observe(found.value)
    }
    const holder = found.value.spec.holderIdentity ?? ''
    const leaseSeconds = found.value.spec.leaseDurationSeconds
    const duration = leaseSeconds === undefined ? this.#leaseDuration : seconds(leaseSeconds)
    const isLeaseValid = this.#observedAt + duration > this.#env.clock.monotonic()
    if (holder !== '' && holder !== identity && isLeaseValid) return false
    return this.#observeWrite(yield* this.#update(found.value))
  }

  /** Records the Lease that a successful write returned. Returns whether the write succeeded. */
  #observeWrite(written: Result<Lease>): boolean {
    if (written.ok) this.#observe(written.value)
    return written.ok
  }

  #observe(lease: Lease): void {
    this.#observed = lease
    this.#observedAt = this.#env.clock.monotonic()
  }

  #update(lease: Lease): Task<Result<Lease>> {
    const now = formatMicroTime(this.#env.clock.wall())
    const { identity } = this.#options
    const isHolder = lease.spec.holderIdentity === identity
    return this.#client.update(LEASES, {
      ...lease,
      spec: {
        ...lease.spec,
        holderIdentity: identity,
        leaseDurationSeconds: Math.floor(this.#leaseDuration / seconds(1)),
        acquireTime: isHolder ? lease.spec.acquireTime : now,
        renewTime: now,
        leaseTransitions: (lease.spec.leaseTransitions ?? 0) + (isHolder ? 0 : 1),
      },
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

/**
 * The leader election of a control plane component, on the Lease of its name in kube-system. The
 * winner runs `lead`, and exits with code 1 if it loses the lease.
 */
export function componentElection(
  env: ProcessEnv,
  client: ApiClient,
  { name, recorder, lead }: Pick<ElectionOptions, 'name' | 'recorder'> & { lead: () => void },
): LeaderElection {
  return new LeaderElection(env, client, {
    namespace: 'kube-system',
    name,
    identity: candidateIdentity(env),
    recorder,
    onStartedLeading: lead,
    onStoppedLeading: () => env.exit(1),
  })
}

/** A candidate's `holderIdentity`: the name of its machine and a random (version 4) UUID. */
export function candidateIdentity({ self, random }: ProcessEnv): string {
  const hex = (digits: number) => random.next32().toString(16).padStart(8, '0').slice(0, digits)
  const variant = '89ab'[random.below(4)]
  const uuid = `${hex(8)}-${hex(4)}-4${hex(3)}-${variant}${hex(3)}-${hex(8)}${hex(4)}`
  return `${self.machine}_${uuid}`
}
