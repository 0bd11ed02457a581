import { formatMicroTime, parseTime } from '../../api/machinery/time'
import { type Micros, seconds } from '../../sim/time'
import type { LogLine } from '../runtime/cri'

/** Which part of a log is wanted: the query of a request for it, read. */
export interface LogWish {
  readonly previous: boolean
  readonly follow: boolean
  readonly timestamps: boolean
  readonly tailLines: number | undefined
  /** Lines before this wall clock are left out, microseconds. */
  readonly since: Micros | undefined
  readonly limitBytes: number | undefined
}

/** The API server has validated it already. */
export function parseLogOptions(query: { readonly [name: string]: string }, now: Micros): LogWish {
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

/** Turns lines into the text of an answer, and says when its limit of bytes is reached. */
export class LogText {
  readonly #wish: LogWish
  #bytesLeft: number
  #goesOn = false

  constructor(wish: LogWish) {
    this.#wish = wish
    this.#bytesLeft = wish.limitBytes ?? Number.POSITIVE_INFINITY
  }

  get isFull(): boolean {
    return this.#bytesLeft <= 0
  }

  /** What is there already: the last lines first, then those that are new enough. */
  whole(lines: readonly LogLine[]): string {
    const { tailLines } = this.#wish
    const last =
      tailLines === undefined ? lines : lines.slice(Math.max(0, lines.length - tailLines))
    return last.map((line) => this.of(line)).join('')
  }

  of({ at, text, isPartial }: LogLine): string {
    const { since, timestamps } = this.#wish
    if (this.isFull || (since !== undefined && at < since)) return ''
    const time = timestamps && !this.#goesOn ? `${nanoTime(at)} ` : ''
    this.#goesOn = isPartial === true
    const line = `${time}${text}${isPartial ? '' : '\n'}`
    if (this.#bytesLeft === Number.POSITIVE_INFINITY) return line
    const fitting = withinBytes(line, this.#bytesLeft)
    this.#bytesLeft = fitting.length < line.length ? 0 : this.#bytesLeft - bytesOf(line)
    return fitting
  }
}

/** `2026-01-01T00:00:00.123456000Z`: always nine digits. */
const nanoTime = (at: Micros): string => `${formatMicroTime(at).slice(0, -1)}000Z`

/** In UTF-8. */
function bytesOf(text: string): number {
  let bytes = 0
  for (const character of text) bytes += characterBytes(character)
  return bytes
}

function withinBytes(text: string, max: number): string {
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
