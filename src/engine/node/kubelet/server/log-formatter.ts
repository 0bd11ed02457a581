import { formatMicroTime, parseTime } from '../../../api/machinery/time'
import { type Micros, seconds } from '../../../sim/time'
import type { LogLine } from '../../runtime/cri'

/** The parsed query of a container log request: Kubernetes' `PodLogOptions`. */
export interface LogOptions {
  readonly previous: boolean
  readonly follow: boolean
  readonly timestamps: boolean
  readonly tailLines: number | undefined
  /**
   * Lines older than this wall-clock time, in microseconds, are omitted. Undefined for no limit.
   */
  readonly since: Micros | undefined
  readonly limitBytes: number | undefined
}

/** Parses the query of a log request, which the API server has already validated. */
export function parseLogOptions(
  query: { readonly [name: string]: string },
  now: Micros,
): LogOptions {
  const number = (text: string | undefined) => (text === undefined ? undefined : Number(text))
  const { sinceSeconds, sinceTime } = query
  const since = sinceTime === undefined ? undefined : parseTime(sinceTime)
  return {
    previous: query.previous === 'true',
    follow: query.follow === 'true',
    timestamps: query.timestamps === 'true',
    tailLines: number(query.tailLines),
    since: sinceSeconds === undefined ? since : now - seconds(Number(sinceSeconds)),
    limitBytes: number(query.limitBytes),
  }
}

/**
 * Formats log lines for a response, and applies `tailLines`, `since`, `timestamps` and
 * `limitBytes`. The kubelet's `ReadLogs`.
 */
export class LogFormatter {
  readonly #options: LogOptions
  #bytesLeft: number
  #isMidLine = false

  constructor(options: LogOptions) {
    this.#options = options
    this.#bytesLeft = options.limitBytes ?? Number.POSITIVE_INFINITY
  }

  get isFull(): boolean {
    return this.#bytesLeft <= 0
  }

  /** Formats the lines that the log already has: applies `tailLines` first, then `since`. */
  formatExisting(lines: readonly LogLine[]): string {
    const { tailLines } = this.#options
    const last =
      tailLines === undefined ? lines : lines.slice(Math.max(0, lines.length - tailLines))
    return last.map((line) => this.formatLine(line)).join('')
  }

  formatLine({ at, text, isPartial }: LogLine): string {
    const { since, timestamps } = this.#options
    if (this.isFull || (since !== undefined && at < since)) return ''
    const time = timestamps && !this.#isMidLine ? `${formatNanoTime(at)} ` : ''
    this.#isMidLine = isPartial === true
    const line = `${time}${text}${isPartial ? '' : '\n'}`
    if (this.#bytesLeft === Number.POSITIVE_INFINITY) return line
    const truncated = truncateToBytes(line, this.#bytesLeft)
    this.#bytesLeft = truncated.length < line.length ? 0 : this.#bytesLeft - utf8Length(line)
    return truncated
  }
}

/** Formats a time with nine fractional digits: `2026-01-01T00:00:00.123456000Z`. */
const formatNanoTime = (at: Micros): string => `${formatMicroTime(at).slice(0, -1)}000Z`

/** Returns the length of a string in UTF-8 bytes. */
function utf8Length(text: string): number {
  let bytes = 0
  for (const character of text) bytes += characterBytes(character)
  return bytes
}

function truncateToBytes(text: string, max: number): string {
  let bytes = 0
  let end = 0
  for (const character of text) {
    bytes += characterBytes(character)
    if (bytes > max) break
    end += character.length
  }
  return text.slice(0, end)
}

function characterBytes(character: string): number {
  const code = character.codePointAt(0) as number
  if (code < 0x80) return 1
  if (code < 0x800) return 2
  return code < 0x1_0000 ? 3 : 4
}
