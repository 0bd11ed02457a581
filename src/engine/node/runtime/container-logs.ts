import type { ProcessEnv } from '../../sim/process'
import type { Micros } from '../../sim/time'
import type { LogFollower, LogLine } from './cri'
import { truncatedLogs } from './resources/container-disk'

/**
 * The text of a log line, or a function that formats it lazily, because most lines are never read.
 */
export type LineText = string | (() => string)

class LazyLine implements LogLine {
  readonly at: Micros
  readonly #format: () => string

  constructor(at: Micros, format: () => string) {
    this.at = at
    this.#format = format
  }

  get text(): string {
    return this.#format()
  }
}

/** A container's log is truncated to about `linesKept` lines when it exceeds `linesMax`. */
const linesKept = 500
const linesMax = 1_000
/** The maximum number of log lines across all running containers of a machine. */
const machineLinesMax = 4_000
const tailLinesMax = 12
const tailLineLengthMax = 400

function lineOf(at: Micros, text: LineText, isPartial: boolean): LogLine {
  if (typeof text !== 'string') return new LazyLine(at, text)
  return isPartial ? { at, text, isPartial } : { at, text }
}

/** The timestamp, stream and tag that precede each line in a log file, and the newline. */
const lineOverheadBytes = 41
/** The kubelet's defaults for `containerLogMaxSize` times `containerLogMaxFiles`. */
const logBytesMax = 5 * 10 * 2 ** 20
/** The length that is assumed for a line that hasn't been formatted. */
const lazyLineBytes = 100

function sizeOnDisk(lines: readonly LogLine[]): number {
  let bytes = lines.length * lineOverheadBytes
  for (const line of lines) bytes += line instanceof LazyLine ? lazyLineBytes : line.text.length
  return bytes
}

/**
 * Stores the logs of a machine's containers, with rotation. A log stays on the disk until its
 * container is removed.
 */
export class ContainerLogs {
  readonly #env: ProcessEnv
  readonly #materialize: (id: string) => void
  /** All logs on the disk, by container ID. */
  readonly #files: Map<string, LogLine[]>
  /** The entries of `#files` whose containers are running. */
  readonly #open = new Map<string, LogLine[]>()
  readonly #followers = new Map<string, Set<LogFollower>>()
  #count = 0
  /**
   * The log lines written during the current `batch` call, not yet sent to the log's followers.
   * Undefined outside of `batch`.
   */
  #batch: { readonly id: string; readonly lines: LogLine[] } | undefined

  /**
   * `materialize` is called before a log is read, so that a container whose startup was deferred
   * can write its lines.
   */
  constructor(env: ProcessEnv, materialize: (id: string) => void) {
    this.#env = env
    this.#materialize = materialize
    this.#files = env.disk.durableObject('container logs', () => new Map())
  }

  /** Appends a line to a running container's log. Lines for any other container are dropped. */
  write(id: string, text: LineText, isPartial = false, at = this.#env.clock.wall()): void {
    const lines = this.#open.get(id)
    if (!lines) return
    const line = lineOf(at, text, isPartial)
    lines.push(line)
    if (lines.length > linesMax) this.#truncate(id, linesMax - linesKept)
    if (++this.#count > machineLinesMax) this.#truncateLongest()
    if (this.#batch?.id === id) this.#batch.lines.push(line)
    else if (this.isFollowed(id)) this.#publish(id, [line])
  }

  /**
   * Calls `write`, and sends all the lines that it logs to followers together instead of one by
   * one.
   */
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

  /** Returns a container's log lines, oldest first. Undefined if it has no log. */
  read(id: string): readonly LogLine[] | undefined {
    this.#materialize(id)
    return this.#files.get(id)
  }

  /** Returns the end of what a container logged since a wall-clock time, as one bounded text. */
  tail(id: string, since: Micros): string {
    const lines = (this.read(id) ?? []).slice(-tailLinesMax).filter(({ at }) => at >= since)
    return lines.map(({ text }) => text.slice(0, tailLineLengthMax)).join('\n')
  }

  /** Returns the last line that isn't blank, without running a deferred startup. */
  lastLine(id: string): string | undefined {
    const line = this.#files.get(id)?.findLast(({ text }) => text.trim() !== '')
    return line?.text.slice(0, tailLineLengthMax)
  }

  /** Returns the size of a container's log files, without running a deferred startup. */
  bytesOf(id: string): number {
    return truncatedLogs(this.#env.host).bytesOf(id) + sizeOnDisk(this.#files.get(id) ?? [])
  }

  /** Creates an empty log for a container that is starting. */
  create(id: string): void {
    if (this.#open.has(id)) return
    const lines: LogLine[] = []
    this.#files.set(id, lines)
    this.#open.set(id, lines)
  }

  /** Closes the log of an exited container, and notifies its followers. */
  finish(id: string): void {
    this.#close(id)
    const followers = this.#followers.get(id)
    this.#followers.delete(id)
    if (followers) for (const follower of followers) follower.end()
  }

  ids(): readonly string[] {
    return [...this.#files.keys()]
  }

  remove(id: string): void {
    this.#close(id)
    this.#files.delete(id)
    truncatedLogs(this.#env.host).set(id, 0)
  }

  /**
   * Sends new lines to a follower until the container exits. Returns a function that stops
   * following.
   */
  follow(id: string, follower: LogFollower): () => void {
    this.#materialize(id)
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

  #close(id: string): void {
    this.#count -= this.#open.get(id)?.length ?? 0
    this.#open.delete(id)
  }

  #truncate(id: string, count: number): void {
    const dropped = this.#open.get(id)?.splice(0, count) ?? []
    this.#count -= count
    const onDisk = truncatedLogs(this.#env.host)
    onDisk.set(id, Math.min(logBytesMax, onDisk.bytesOf(id) + sizeOnDisk(dropped)))
  }

  /** Drops the older half of the machine's longest log. */
  #truncateLongest(): void {
    let longest = { id: '', length: 0 }
    for (const [id, { length }] of this.#open) if (length > longest.length) longest = { id, length }
    this.#truncate(longest.id, Math.ceil(longest.length / 2))
  }
}
