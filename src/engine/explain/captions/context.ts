import { parseTime } from '../../api/machinery/time'
import type { ContainerDetail } from '../../client/causes'
import type { Caption } from '../../lab/explanations/caption'
import type { CauseRecord, StepId } from '../../sim/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import type { CrashReason } from '../diagnosis/containers/crash-reasons'
import { CaptionList } from './caption-list'
import type { ClusterFacts } from './cluster-facts'
import { ObjectIndex } from './object-index'

/** A caption without the fields that the current step supplies. */
export type CaptionDraft = Omit<Caption, 'id' | 'time' | 'step' | 'subjects'> &
  Partial<Pick<Caption, 'subjects'>>

/** A caption that reports the same happening for several machines or objects. */
export interface CaptionGroup {
  readonly id: number
  readonly names: readonly string[]
}

/** A caption shows a single time, so a step is merged into it only within this time after its earlier steps. */
export const captionSpanMax: Micros = seconds(20)
/** The most names in a group. A further name starts a new caption. */
const groupSizeMax = 1000

const debounceDelay: Micros = millis(100)

interface Leader {
  readonly machine: string
  /** When the holder took over from another. Undefined for the cluster's first holder. */
  readonly tookOverAt: Micros | undefined
}

interface Timer {
  readonly due: Micros
  readonly step: StepId
  run(): void
}

/** What narrators read and write: the objects, the machines, the captions and their own timers. */
export class Context<Facts extends ClusterFacts | undefined = ClusterFacts | undefined> {
  readonly record: CauseRecord
  /** Undefined for a real cluster, of which only the API's objects are known. */
  readonly facts: Facts
  readonly index = new ObjectIndex()
  readonly captions = new CaptionList()
  /** The holder of each leader Lease, by the Lease's name. */
  readonly leaders = new Map<string, Leader>()
  /** The last probe that made the kubelet kill a container, by the key of an existing pod. */
  readonly failedProbes = new Map<
    string,
    { readonly failure: ProbeFailure; readonly time: Micros }
  >()
  /** Whether the latest OOM kill hit the container's limit, the pod's limit or a full node, by the pod's key. */
  readonly oomScopes = new Map<string, ContainerDetail['oom']>()
  /** When the latest crash back-off ends, by the key of an existing pod and its container's name. */
  readonly backOffEnds = new Map<string, Map<string, Micros>>()
  /** Why each container last exited, if that is known, by the key of an existing pod and the container's name. */
  readonly crashReasons = new Map<string, Map<string, CrashReason | undefined>>()
  /** The time and the id of the step that is being narrated. */
  now: Micros = 0
  step: StepId = 0
  /** The latest step that has a caption. */
  captionedStep: StepId = 0
  /** While true, as during the boot, narrators track the cluster, but their captions are discarded. */
  isMuted = true
  /** The latest writes of scripts in a hot loop, the demo's removal, and their effects. They get no captions. */
  readonly mutedSteps = new Set<StepId>()
  readonly #groups = new Map<string, CaptionGroup & { readonly time: Micros }>()
  readonly #timers = new Map<string, Timer>()
  /** No timer is due before this time. */
  #nextDue: Micros = Number.POSITIVE_INFINITY

  constructor(record: CauseRecord, facts: Facts) {
    this.record = record
    this.facts = facts
  }

  /** Adds a caption for the current step. Returns its id, or 0 if it is discarded. */
  add(draft: CaptionDraft): number {
    if (this.isMuted || this.mutedSteps.has(this.step)) return 0
    const { now: time, step } = this
    const isInput = draft.isInput === true
    const mark = draft.mark ?? (isInput ? 'you' : undefined)
    this.captionedStep = step
    const actionId = isInput ? this.record.step(step)?.action?.id : undefined
    return this.captions.add({
      subjects: [],
      ...draft,
      mark,
      time,
      step,
      ...(actionId && { actionId }),
    })
  }

  /** Whether the current step can be merged into the caption `id`. Two actions of the user never share a caption. */
  canExtend(id: number): boolean {
    return this.captions.canExtend(id, this.now, this.record.step(this.step)?.action?.id)
  }

  /** Adds `name` to the recent caption with the same `key`, or else adds a caption for it. */
  group(
    key: string,
    name: string,
    draftOf: (names: readonly string[]) => CaptionDraft,
  ): CaptionGroup {
    for (const [old, { time }] of this.#groups) {
      if (this.now - time >= captionSpanMax) this.#groups.delete(old)
    }
    const open = this.#groups.get(key)
    const hasRoom = open && open.names.length < groupSizeMax && !open.names.includes(name)
    const joins = hasRoom && !this.isMuted && this.canExtend(open.id)
    const names = joins ? [...open.names, name].sort() : [name]
    const draft = draftOf(names)
    if (joins) this.captions.revise(open.id, draft)
    const id = joins ? open.id : this.add(draft)
    this.captionedStep = this.step
    this.#groups.set(key, { id, names, time: this.now })
    return { id, names }
  }

  /** Runs `run` after `delay` as part of the current step, in place of the timer with this key. */
  setTimer(key: string, delay: Micros, run: () => void): void {
    const due = this.now + delay
    this.#timers.set(key, { due, step: this.step, run })
    this.#nextDue = Math.min(this.#nextDue, due)
  }

  /** Runs `revise` shortly, and only once for a burst of steps. For revisions that read many pods. */
  debounce(key: string, revise: () => void): void {
    if (!this.#timers.has(key)) this.setTimer(key, debounceDelay, revise)
  }

  hasTimer(key: string): boolean {
    return this.#timers.has(key)
  }

  /** Records an occurrence, and returns whether the previous one was less than `window` ago. */
  repeatsWithin(timer: string, window: Micros): boolean {
    const isRepeated = this.hasTimer(timer)
    this.setTimer(timer, window, () => {})
    return isRepeated
  }

  clearTimer(key: string): void {
    this.#timers.delete(key)
  }

  /** Runs the timers that are due by `time`, each at its own time. */
  runTimers(time: Micros): void {
    while (this.#nextDue <= time) {
      const now = this.#nextDue
      for (const [key, { due, step, run }] of this.#timers) {
        if (due > now) continue
        this.#timers.delete(key)
        this.now = due
        this.step = step
        run()
      }
      this.#nextDue = Number.POSITIVE_INFINITY
      for (const { due } of this.#timers.values()) this.#nextDue = Math.min(this.#nextDue, due)
    }
  }

  /** Converts a timestamp to virtual time, or to Unix time on a real cluster. Undefined if missing. */
  timeOf(timestamp: string | null | undefined): Micros | undefined {
    const epochMicros = timestamp ? parseTime(timestamp) : undefined
    return epochMicros === undefined ? undefined : epochMicros - (this.facts?.epochMs ?? 0) * 1000
  }
}

export interface ProbeFailure {
  readonly probe: 'liveness' | 'startup'
  /** Continues a sentence about the failure. Can be empty. */
  readonly detail: string
}
