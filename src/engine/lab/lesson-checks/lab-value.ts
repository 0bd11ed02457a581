// The value of a check's `lab`.
import { fromJson } from '../../api/cel/json-values'
import { boxTimestamp } from '../../api/cel/library/time'
import { Boxed, MapValue, type Value } from '../../api/cel/values'
import { seconds } from '../../sim/time'
import { isPlainObject } from '../../std/plain-object'
import type { LabState } from '../state'

/** The part of `LabState` that checks read. It is the same in every replay, whatever the checks. */
export type ReplayableState = Omit<
  LabState,
  | 'api'
  | 'auto'
  | 'browser'
  | 'webPage'
  | 'portForwards'
  | 'kubectlNamespace'
  | 'clusterRequest'
  | 'speed'
  | 'reachedSpeed'
  | 'activity'
  | 'steps'
  | 'deadlines'
  | 'requests'
  | 'diagnosis'
  | 'report'
  | 'latestAction'
  | 'bottlenecks'
  | 'podFacts'
  | 'isInferred'
  | 'startTime'
>

interface CheckedState extends ReplayableState {
  /** The whole seconds since the step began. */
  readonly stepSeconds: number
  /** The cluster's wall-clock time, to compare with the timestamps in objects. */
  readonly now: Value
  /** The state when the step began. Undefined outside a step. */
  readonly atStart: ReplayableState | undefined
}

/** The fields of `lab`, each with the value that it reads as while it is absent. */
const labDefaults: { readonly [field in keyof Required<CheckedState>]: Value | undefined } = {
  time: undefined,
  epochMs: undefined,
  seed: undefined,
  traceHash: undefined,
  machines: undefined,
  etcd: undefined,
  etcdVoterCount: undefined,
  leases: undefined,
  handovers: [],
  apiTargets: [],
  split: [],
  settled: undefined,
  traffic: [],
  failedRequests: 0n,
  rescales: [],
  provider: undefined,
  storage: undefined,
  registries: [],
  detachWaits: [],
  stepSeconds: undefined,
  now: undefined,
  atStart: undefined,
}

export const labFields: readonly string[] = Object.keys(labDefaults)

const defaults = new Map(Object.entries({ ...labDefaults, pulls: [] }))

/**
 * An object in `lab`. As in a protobuf message, an absent list reads as empty, and `has()` is false
 * for it. An absent count by HTTP status reads as 0.
 */
class StateMap extends MapValue {
  readonly #json: { readonly [field: string]: unknown }
  readonly #isByStatus: boolean

  constructor(json: { readonly [field: string]: unknown }, isByStatus: boolean) {
    super()
    this.#json = json
    this.#isByStatus = isByStatus
  }

  keys(): readonly string[] {
    return Object.keys(this.#json).filter((key) => this.#json[key] !== undefined)
  }

  get(key: Value): Value | undefined {
    if (typeof key !== 'string' && typeof key !== 'bigint') return undefined
    const name = String(key)
    const json = Object.hasOwn(this.#json, name) ? this.#json[name] : undefined
    return json === undefined ? undefined : toValue(json, name)
  }

  override require(key: Value): Value {
    const fallback = this.#isByStatus ? 0n : defaults.get(key as string)
    return this.get(key) ?? fallback ?? super.require(key)
  }
}

function toValue(json: unknown, field: string): Value {
  if (json instanceof Boxed) return json
  if (Array.isArray(json)) return json.map((item) => toValue(item, field))
  return isPlainObject(json) ? new StateMap(json, field === 'statuses') : fromJson(json)
}

/** `atStart` is the state when the step began, or undefined outside a step. */
export function labValue(state: ReplayableState, atStart: ReplayableState | undefined): Value {
  const stepSeconds = Math.floor((state.time - (atStart ?? state).time) / seconds(1))
  const now = boxTimestamp((BigInt(state.epochMs) * 1000n + BigInt(state.time)) * 1000n)
  return toValue({ ...state, stepSeconds, now, atStart } satisfies CheckedState, 'lab')
}
