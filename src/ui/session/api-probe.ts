import type { Status } from '../../api/generated/meta-v1'
import type { Transport } from '../../client/transport'
import type { Source } from './derive'
import type { LabStore } from './lab-store'

/** Whether the API server responds to requests. `since` is in virtual microseconds. */
export type ApiHealth =
  | { readonly state: 'starting' }
  | { readonly state: 'answering' }
  /** The API server responds, but the administrator has lost its permissions. */
  | { readonly state: 'forbidden' }
  | { readonly state: 'silent'; readonly since: number; readonly message: string }

export interface ApiProbe extends Source {
  get(): ApiHealth
  /** Ends the state `starting`, for a replayed cluster whose API server hasn't answered a probe yet. */
  markStarted(): void
  close(): void
}

const PERIOD_MS = 1000
const STARTING_PERIOD_MS = 200
const TIMEOUT_MICROS = 10_000_000
/** By this virtual time, kubeadm has bound the administrator even in a slow cluster. */
const BOOT_MICROS = 60_000_000
const ANSWERING: ApiHealth = { state: 'answering' }

/**
 * Probes the API once a second by reading the `default` namespace. This is a quorum read, so it
 * fails when etcd has lost its majority, even while watches stay open. The timeout is in virtual
 * time, because a paused cluster does not respond and has not failed.
 */
export function openApiProbe(transport: Transport, lab: LabStore): ApiProbe {
  let health: ApiHealth = { state: 'starting' }
  let version = 0
  /** The result of the latest probe that failed. Undefined if none has failed. */
  let failure: ApiHealth | undefined
  let pendingSince: number | undefined
  const listeners = new Set<() => void>()
  const now = () => lab.get()?.time ?? 0

  const set = (next: ApiHealth) => {
    if (next.state === 'silent' && health.state === 'silent') {
      next = { ...next, since: health.since }
      if (next.message === health.message) return
    } else if (next.state === health.state) return
    health = next
    version += 1
    for (const listener of [...listeners]) listener()
  }
  const markSilent = (since: number, message: string) => {
    failure = { state: 'silent', since, message }
    if (health.state !== 'starting') set(failure)
  }
  const probe = async () => {
    const start = now()
    pendingSince = start
    const response = await transport.send<unknown>({
      method: 'GET',
      path: '/api/v1/namespaces/default',
      userAgent: 'kubarium-probe',
    })
    pendingSince = undefined
    if (response.status === 0 || response.status >= 500) {
      markSilent(start, (response.body as Status | undefined)?.message ?? 'no response')
    } else if (response.status === 403) {
      // While the cluster boots, kubeadm hasn't created the administrator's binding yet.
      if (health.state !== 'starting' || start > BOOT_MICROS) set({ state: 'forbidden' })
    } else if (response.status !== 404 || health.state === 'silent') set(ANSWERING)
  }
  const tick = () => {
    if (pendingSince === undefined) void probe()
    else if (now() - pendingSince > TIMEOUT_MICROS) markSilent(pendingSince, 'no response')
    timer = setTimeout(tick, health.state === 'starting' ? STARTING_PERIOD_MS : PERIOD_MS)
  }
  let timer = setTimeout(tick, 0)

  return {
    get: () => health,
    get version() {
      return version
    },
    subscribe(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    markStarted() {
      if (health.state === 'starting') set(failure ?? ANSWERING)
    },
    close: () => clearTimeout(timer),
  }
}
