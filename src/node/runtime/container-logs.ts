import type { ProcessEnv } from '../../sim/process'
import type { Micros } from '../../sim/time'
import type { LogFollower, LogLine } from './cri'

/** What a line says, or how to tell it: most lines are never read. */
export type LineText = string | (() => string)

class UntoldLine implements LogLine {
  readonly at: Micros
  readonly #tell: () => string

  constructor(at: Micros, tell: () => string) {
    this.at = at
    this.#tell = tell
  }

  get text(): string {
    return this.#tell()
  }
}

/** Kept of one container when its log is cut, and what makes it be cut. */
const linesKept = 500
const linesMax = 1_000
/** Kept of all running containers of a machine. */
const machineLinesMax = 4_000

function lineOf(at: Micros, text: LineText, isPartial: boolean): LogLine {
  if (typeof text !== 'string') return new UntoldLine(at, text)
  return isPartial ? { at, text, isPartial } : { at, text }
}

const stateName = 'container-logs'
const logFiles = 'containerd/log/'

/**
 * What containers wrote, as files that rotate. Lines live in the machine's page cache: the runtime's
 * death does not touch them; a power cut takes those of containers that had not ended yet.
 */
export class ContainerLogs {
  readonly #env: ProcessEnv
  readonly #tell: (id: string) => void
  readonly #cache: Map<string, LogLine[]>
  readonly #followers = new Map<string, Set<LogFollower>>()
  #count = 0
  /** The lines that followers have yet to receive. Undefined outside of `batch`. */
  #batch: { readonly id: string; readonly lines: LogLine[] } | undefined

  /** `tell` makes a container say what it has not said yet. */
  constructor(env: ProcessEnv, tell: (id: string) => void) {
    this.#env = env
    this.#tell = tell
    const { kernelState } = env.host
    const cached = kernelState.get(stateName) as Map<string, LogLine[]> | undefined
    this.#cache = cached ?? new Map()
    kernelState.set(stateName, this.#cache)
    for (const lines of this.#cache.values()) this.#count += lines.length
  }

  /** Of a container that has begun and not ended. */
  write(id: string, text: LineText, isPartial = false, at = this.#env.clock.wall()): void {
    const lines = this.#cache.get(id)
    if (!lines) return
    const line = lineOf(at, text, isPartial)
    lines.push(line)
    if (lines.length > linesMax) this.#cut(lines, linesMax - linesKept)
    if (++this.#count > machineLinesMax) this.#cutLongest()
    if (this.#batch?.id === id) this.#batch.lines.push(line)
    else if (this.isFollowed(id)) this.#publish(id, [line])
  }

  /** Followers receive the lines that `write` adds to the log at once, instead of one by one. */
  batch(id: string, write: () => void): void {
    const lines: LogLine[] = []
    if (this.isFollowed(id)) this.#batch = { id, lines }
    write()
    this.#batch = undefined
    if (lines.length > 0) this.#publish(id, lines)
  }

  #publish(id: string, lines: readonly LogLine[]): void {
    for (const follower of [...(this.#followers.get(id) ?? [])]) follower.lines(lines)
  }

  /** Oldest first; undefined when there is no log of such a container. */
  read(id: string): readonly LogLine[] | undefined {
    this.#tell(id)
    const lines = this.#cache.get(id)
    return lines ?? (this.#env.disk.read(logFiles + id) as readonly LogLine[] | undefined)
  }

  /** The container runs from now on: it has a log, if an empty one. */
  begin(id: string): void {
    if (!this.#cache.has(id)) this.#cache.set(id, [])
  }

  /** The container has ended: its log is written out with the next sync. */
  finish(id: string): void {
    const lines = this.#cache.get(id)
    if (!lines) return
    this.#env.disk.put(logFiles + id, lines)
    this.#drop(id)
    const followers = this.#followers.get(id)
    this.#followers.delete(id)
    if (followers) for (const follower of followers) follower.end()
  }

  remove(id: string): void {
    this.#drop(id)
    this.#env.disk.remove(logFiles + id)
  }

  /** Until the container ends. Returns the way to stop. */
  follow(id: string, follower: LogFollower): () => void {
    this.#tell(id)
    const followers = this.#followers.get(id) ?? new Set()
    this.#followers.set(id, followers)
    followers.add(follower)
    return () => {
      followers.delete(follower)
      if (followers.size === 0) this.#followers.delete(id)
    }
  }

  isFollowed(id: string): boolean {
    return this.#followers.has(id)
  }

  #drop(id: string): void {
    this.#count -= this.#cache.get(id)?.length ?? 0
    this.#cache.delete(id)
  }

  #cut(lines: LogLine[], count: number): void {
    lines.splice(0, count)
    this.#count -= count
  }

  /** Halves the longest log. */
  #cutLongest(): void {
    let longest: LogLine[] = []
    for (const lines of this.#cache.values()) if (lines.length > longest.length) longest = lines
    this.#cut(longest, Math.ceil(longest.length / 2))
  }
}
