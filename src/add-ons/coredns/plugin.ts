import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import {
  type DnsMessage,
  type DnsRecord,
  hasBit,
  headerBits,
  type ResponseCode,
} from '../../userland/dns/message'
import type { ClusterRecords } from './cluster-records'
import type { Directive, Statement } from './corefile'
import { argumentFault, CorefileFault, faultAt } from './tokens'
import type { ZoneKey } from './zones'

export interface Query {
  readonly message: DnsMessage
  /** In lower case. */
  readonly name: string
  readonly type: string
  readonly client: string
  readonly port: number
  readonly protocol: 'udp' | 'tcp'
  /** Of its packet, in bytes. */
  readonly size: number
  /** How many aliases the server has followed to come to this name. Undefined for a client's query. */
  readonly aliases?: number
}

export interface Reply {
  readonly code: ResponseCode
  /** Sums of `headerBits`: who answers, and whether it asks others. */
  readonly bits: number
  readonly answers: readonly DnsRecord[]
  readonly authority: readonly DnsRecord[]
  readonly additional: readonly DnsRecord[]
  /** Why there is no better answer; for the log. */
  readonly error?: string
}

export type Answer = Reply | Future<Reply>
export type Handler = (query: Query) => Answer

const none: readonly DnsRecord[] = []

export function replyOf(code: ResponseCode, more: Partial<Reply> = {}): Reply {
  return { code, bits: 0, answers: none, authority: none, additional: none, ...more }
}

export const authoritative = (answers: readonly DnsRecord[], more: Partial<Reply> = {}): Reply =>
  replyOf('NOERROR', { bits: headerBits.aa, answers, ...more })

export const replyFrom = (message: DnsMessage): Reply => ({
  ...replyOf(message.code),
  bits: hasBit(message, 'ra') ? headerBits.ra : 0,
  answers: message.answers,
  authority: message.authority,
  additional: message.additional,
})

/** Goes on with a reply, now or when it is there. */
export function after(answer: Answer, next: (reply: Reply) => Answer): Answer {
  if (!(answer instanceof Future)) return next(answer)
  const later = new Future<Reply>()
  answer.onDone((reply) => {
    const then = next(reply)
    if (then instanceof Future) then.onDone((value) => later.resolve(value))
    else later.resolve(then)
  })
  return later
}

export interface Upstream {
  readonly address: string
  readonly port: number
  readonly protocol: 'udp' | 'tcp'
}

/** The process around the plugins: its clock, its network and its files. */
export interface Surroundings {
  monotonic(): Micros
  wall(): Micros
  /** An integer in [0, bound). */
  random(bound: number): number
  say(level: 'INFO' | 'WARNING' | 'ERROR', text: string): void
  /** Ends the process with a last line. */
  fail(text: string): void
  read(path: string): string | undefined
  /** One question to another server. A text says why it has not answered, in Go's words. */
  exchange(server: Upstream, question: DnsMessage): Future<DnsMessage | string>
  /** What the API server tells of the cluster. */
  readonly cluster: ClusterRecords
}

/** Where a plugin stands. */
export interface Block {
  readonly keys: readonly ZoneKey[]
  readonly around: Surroundings
  /** Asks the whole server once more, for a name that an alias leads to. */
  readonly ask: Handler
  /** What is to be done when the server listens. */
  onStart(action: () => void): void
}

/** Makes of a plugin's lines, which are in one server block, what it does to each query. */
export type Plugin = (lines: readonly Directive[], block: Block, next: Handler) => Handler

export function once(lines: readonly Directive[]): Directive {
  const [line, second] = lines
  if (second) throw new CorefileFault('this plugin can only be used once per Server Block')
  return line as Directive
}

export const unknownProperty = ({ name, last }: Statement): never =>
  faultAt(last, `unknown property '${name}'`)

/** A line that has too few words, or too many. */
export const wrongCount = ({ last }: Statement): never => argumentFault(last)

/** For which names a plugin leaves to the next one what it does not know. */
export function isPassedOn(zones: readonly string[] | undefined, name: string): boolean {
  return zones?.some((zone) => zone === '.' || name === zone || name.endsWith(`.${zone}`)) ?? false
}
