// The types and helpers that all plugins share. The counterpart of CoreDNS's `plugin` package.

import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { GapRecorder } from '../../std/gap'
import { parseGoDuration } from '../../std/go-duration'
import {
  type DnsMessage,
  type DnsRecord,
  hasBit,
  headerBits,
  type ResponseCode,
} from '../../userland/dns/message'
import type { ClusterRecords } from './cluster-records'
import type { CorefileDirective, CorefileLine } from './corefile'
import { CorefileError, throwArgumentError, throwParseError } from './tokens'
import type { ZoneKey } from './zones'

export interface DnsQuery {
  readonly message: DnsMessage
  /** The queried name, in lower case. */
  readonly name: string
  readonly type: string
  readonly client: string
  readonly port: number
  readonly protocol: 'udp' | 'tcp'
  /** The size of the query packet, in bytes. */
  readonly size: number
  /**
   * How many CNAME records the server has followed to reach this name. Undefined for a client's
   * query.
   */
  readonly aliases?: number
}

export interface DnsReply {
  readonly code: ResponseCode
  /**
   * The response's header flags, from `headerBits`: AA (authoritative) and RA (recursion
   * available).
   */
  readonly bits: number
  readonly answers: readonly DnsRecord[]
  readonly authority: readonly DnsRecord[]
  readonly additional: readonly DnsRecord[]
  /** Why the query failed. The `errors` plugin logs this message. */
  readonly error?: string
}

export type ReplyOrFuture = DnsReply | Future<DnsReply>
export type Handler = (query: DnsQuery) => ReplyOrFuture

const none: readonly DnsRecord[] = []

export function replyOf(code: ResponseCode, overrides: Partial<DnsReply> = {}): DnsReply {
  return { code, bits: 0, answers: none, authority: none, additional: none, ...overrides }
}

export const authoritative = (
  answers: readonly DnsRecord[],
  overrides: Partial<DnsReply> = {},
): DnsReply => replyOf('NOERROR', { bits: headerBits.aa, answers, ...overrides })

export const replyFrom = (message: DnsMessage): DnsReply => ({
  ...replyOf(message.code),
  bits: hasBit(message, 'ra') ? headerBits.ra : 0,
  answers: message.answers,
  authority: message.authority,
  additional: message.additional,
})

/**
 * Calls `next` with a reply: synchronously if the reply is available, otherwise when its future
 * resolves.
 */
export function afterReply(
  answer: ReplyOrFuture,
  next: (reply: DnsReply) => ReplyOrFuture,
): ReplyOrFuture {
  if (!(answer instanceof Future)) return next(answer)
  const result = new Future<DnsReply>()
  answer.onDone((reply) => {
    const nextReply = next(reply)
    if (nextReply instanceof Future) nextReply.onDone((value) => result.resolve(value))
    else result.resolve(nextReply)
  })
  return result
}

export interface DnsUpstream {
  readonly address: string
  readonly port: number
  readonly protocol: 'udp' | 'tcp'
}

/** What plugins need from the CoreDNS process: its clock, log, files and network. */
export interface PluginDeps extends GapRecorder {
  monotonic(): Micros
  wall(): Micros
  /** Returns a random integer in [0, bound). */
  random(bound: number): number
  log(level: 'INFO' | 'WARNING' | 'ERROR', text: string): void
  /** Logs a fatal error and exits the process. */
  fail(text: string): void
  read(path: string): string | undefined
  /** Returns the pod's IP addresses. */
  addresses(): readonly string[]
  /**
   * Sends one query to an upstream server. Resolves to the response, or to Go's error message if
   * there is none.
   */
  exchange(server: DnsUpstream, question: DnsMessage): Future<DnsMessage | string>
  /** The cached cluster objects that the `kubernetes` plugin answers from. */
  readonly cluster: ClusterRecords
}

/** The server block that a plugin is being set up in. */
export interface BlockContext {
  readonly keys: readonly ZoneKey[]
  readonly deps: PluginDeps
  /**
   * Sends a query through the whole server again, to resolve a CNAME target. CoreDNS's
   * `upstream.Lookup`.
   */
  readonly lookup: Handler
  /** Registers a callback to run once the server is listening. */
  onStart(action: () => void): void
}

/**
 * A plugin's setup function. It takes the plugin's directives in one server block, and returns the
 * handler that processes each query.
 */
export type Plugin = (
  lines: readonly CorefileDirective[],
  block: BlockContext,
  next: Handler,
) => Handler

/** Returns a plugin's only directive. Throws if the server block repeats the plugin. */
export function onlyDirective(lines: readonly CorefileDirective[]): CorefileDirective {
  const [line, second] = lines
  if (second) throw new CorefileError('this plugin can only be used once per Server Block')
  return line as CorefileDirective
}

export const unknownProperty = ({ name, last }: CorefileLine): never =>
  throwParseError(last, `unknown property '${name}'`)

/** Throws the parse error for a line with too few or too many arguments. */
export const wrongArgCount = ({ last }: CorefileLine): never => throwArgumentError(last)

/** Parses a Go duration. Throws `CorefileError` if it is invalid. */
export function durationOf(text: string): Micros {
  const parsed = parseGoDuration(text)
  if (typeof parsed === 'string') throw new CorefileError(parsed)
  return parsed
}

/**
 * Whether a plugin passes a name that it can't resolve to the next plugin. `zones` are the
 * arguments of its `fallthrough` option, or undefined without that option.
 */
export function fallsThrough(zones: readonly string[] | undefined, name: string): boolean {
  return zones?.some((zone) => zone === '.' || name === zone || name.endsWith(`.${zone}`)) ?? false
}
