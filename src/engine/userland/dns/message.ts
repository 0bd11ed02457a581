// The wire format of DNS messages (RFC 1035), with EDNS.
import {
  decodeRecordData,
  encodeRecordData,
  long,
  type RecordDataReader,
  recordTypes,
  short,
} from './record-data'

export type ResponseCode = 'NOERROR' | 'FORMERR' | 'SERVFAIL' | 'NXDOMAIN' | 'NOTIMP' | 'REFUSED'

/** A DNS resource record. Names end with a dot, and `data` has the syntax of a zone file. */
export interface DnsRecord {
  readonly name: string
  /** The record type, such as `A` or `SRV`. */
  readonly type: string
  /** The record's time to live, in seconds. */
  readonly ttl: number
  readonly data: string
}

/** The flag bits of a DNS header. */
export const headerBits = {
  qr: 0x8000,
  aa: 0x0400,
  tc: 0x0200,
  rd: 0x0100,
  ra: 0x0080,
  ad: 0x0020,
  cd: 0x0010,
} as const

/** A DNS query or response, with exactly one question. */
export interface DnsMessage {
  readonly id: number
  /** The header flags: a bitwise OR of `headerBits` values. */
  readonly bits: number
  readonly code: ResponseCode
  readonly name: string
  readonly type: string
  readonly answers: readonly DnsRecord[]
  readonly authority: readonly DnsRecord[]
  readonly additional: readonly DnsRecord[]
  /**
   * The EDNS UDP payload size: the largest response that the sender accepts in one packet.
   * Undefined without EDNS, where the limit is 512 bytes.
   */
  readonly udpSize?: number
  /** The EDNS cookie, in hexadecimal. Undefined if the message has none. */
  readonly cookie?: string
}

const responseCodes: readonly ResponseCode[] = [
  'NOERROR',
  'FORMERR',
  'SERVFAIL',
  'NXDOMAIN',
  'NOTIMP',
  'REFUSED',
]
const classIn = 1
const typeOpt = 41
const optionCookie = 10
const pointerBits = 0xc000
const pointerMax = 0x3fff
const none: readonly DnsRecord[] = []

/** Builds a DNS query with the "recursion desired" flag, as a stub resolver sends it. */
export function newDnsQuery(
  name: string,
  type: string,
  id: number,
  edns: Pick<DnsMessage, 'udpSize' | 'cookie'> = {},
): DnsMessage {
  const query = { id, bits: headerBits.rd, code: 'NOERROR', name, type } as const
  return { ...query, answers: none, authority: none, additional: none, ...edns }
}

export const hasBit = ({ bits }: DnsMessage, name: keyof typeof headerBits): boolean =>
  (bits & headerBits[name]) !== 0

/** Encodes a DNS message in wire format, one byte per character. Names are not compressed. */
export const encodeMessage = (message: DnsMessage): string => encode(message, undefined)

/**
 * Encodes a DNS message with name compression (RFC 1035, section 4.1.4). Only the names of the
 * question and the records' owners are compressed, not the names in their data.
 */
export const encodeCompressed = (message: DnsMessage): string => encode(message, new Map())

/** The offset in a message of each name that was written, for compression pointers. */
type NameOffsets = Map<string, number>

function encode(message: DnsMessage, offsets: NameOffsets | undefined): string {
  const { answers, authority, additional, udpSize } = message
  const extra = additional.length + (udpSize === undefined ? 0 : 1)
  const code = responseCodes.indexOf(message.code)
  const head =
    short(message.id) +
    short(message.bits | code) +
    short(1) +
    short(answers.length) +
    short(authority.length) +
    short(extra)
  const nameAt = (name: string, offset: number) =>
    offsets ? compressName(name, offset, offsets) : encodeName(name)
  let text = head + nameAt(message.name, head.length)
  text += short(numberOfType(message.type)) + short(classIn)
  for (const records of [answers, authority, additional]) {
    for (const record of records) text += nameAt(record.name, text.length) + encodeRecord(record)
  }
  return udpSize === undefined ? text : text + encodeOptions(udpSize, message.cookie)
}

/** Encodes the part of a record that follows its owner's name. */
function encodeRecord({ type, ttl, data }: DnsRecord): string {
  const bytes = encodeRecordData(type, data, encodeName)
  const head = `${short(numberOfType(type))}${short(classIn)}${long(ttl)}`
  return `${head}${short(bytes.length)}${bytes}`
}

function encodeOptions(udpSize: number, cookie: string | undefined): string {
  const bytes = (cookie?.match(/../g) ?? []).map((digits) => Number.parseInt(digits, 16))
  const option = cookie
    ? `${short(optionCookie)}${short(bytes.length)}${String.fromCharCode(...bytes)}`
    : ''
  return `\0${short(typeOpt)}${short(udpSize)}${long(0)}${short(option.length)}${option}`
}

function encodeName(name: string): string {
  let text = ''
  for (const label of name.split('.')) {
    if (label !== '') text += String.fromCharCode(label.length & 63) + label
  }
  return `${text}\0`
}

/** Encodes a name, and replaces its longest suffix that was already written with a pointer. */
function compressName(name: string, offset: number, offsets: NameOffsets): string {
  const labels = name.split('.').filter((label) => label !== '')
  let text = ''
  for (const [index, label] of labels.entries()) {
    const suffix = labels.slice(index).join('.')
    const earlier = offsets.get(suffix)
    if (earlier !== undefined) return text + short(pointerBits | earlier)
    if (offset + text.length <= pointerMax) offsets.set(suffix, offset + text.length)
    text += String.fromCharCode(label.length & 63) + label
  }
  return `${text}\0`
}

const numberOfType = (type: string): number =>
  recordTypes.get(type) ?? Number(/^TYPE(\d+)$/.exec(type)?.[1] ?? 0)
const typesByNumber = new Map([...recordTypes].map(([name, number]) => [number, name]))
const nameOfType = (number: number) => typesByNumber.get(number) ?? `TYPE${number}`

/** Reads a DNS packet sequentially. A read past the end returns 0 and makes `isInBounds` false. */
class Reader implements RecordDataReader {
  readonly #text: string
  at: number
  /** Where the current message starts. Compression pointers count from there. */
  start = 0

  constructor(text: string, at: number) {
    this.#text = text
    this.at = at
  }

  get isInBounds(): boolean {
    return this.at <= this.#text.length
  }

  byte(): number {
    const value = this.#text.charCodeAt(this.at++)
    return Number.isNaN(value) ? 0 : value
  }

  short(): number {
    return this.byte() * 256 + this.byte()
  }

  long(): number {
    return this.short() * 65_536 + this.short()
  }

  text(length: number): string {
    this.at += length
    return this.#text.slice(this.at - length, this.at)
  }

  name(): string {
    let name = ''
    let end: number | undefined
    // Each pointer must lead further back than the previous one, so that pointers can't loop.
    for (let limit = this.at; ;) {
      const length = this.byte()
      if (length === 0) break
      if (length <= 63) {
        name += `${this.text(length)}.`
        continue
      }
      const pointer = length * 256 + this.byte() - pointerBits
      if (pointer < 0 || this.start + pointer >= limit) {
        this.at = Number.POSITIVE_INFINITY
        return name
      }
      end ??= this.at
      limit = this.start + pointer
      this.at = limit
    }
    this.at = end ?? this.at
    return name === '' ? '.' : name
  }
}

/**
 * Decodes the DNS messages of a packet. A resolver sends its A and AAAA queries at once from one
 * socket, so the simulation puts both queries in one packet, and both responses in another.
 * Undefined if the packet is not valid DNS.
 */
export function decodeMessages(text: string): readonly DnsMessage[] | undefined {
  const messages: DnsMessage[] = []
  const reader = new Reader(text, 0)
  while (reader.at < text.length) {
    reader.start = reader.at
    const message = decodeMessage(reader)
    if (!message || !reader.isInBounds) return undefined
    messages.push(message)
  }
  return messages.length > 0 ? messages : undefined
}

function decodeMessage(reader: Reader): DnsMessage | undefined {
  const [id, flags, questions] = [reader.short(), reader.short(), reader.short()]
  const counts = [reader.short(), reader.short(), reader.short()]
  const code = responseCodes[flags & 15]
  if (questions !== 1 || code === undefined) return undefined
  const name = reader.name()
  const type = nameOfType(reader.short())
  reader.short()
  let options: Pick<DnsMessage, 'udpSize' | 'cookie'> = {}
  const [answers = none, authority = none, additional = none] = counts.map((count) => {
    const records: DnsRecord[] = []
    for (let i = 0; i < count && reader.isInBounds; i++) {
      const owner = reader.name()
      const number = reader.short()
      if (number === typeOpt) options = decodeOptions(reader)
      else records.push(decodeRecord(reader, owner, nameOfType(number)))
    }
    return records.length > 0 ? records : none
  })
  const sections = { answers, authority, additional }
  return { id, bits: flags & 0xfff0, code, name, type, ...sections, ...options }
}

function decodeRecord(reader: Reader, name: string, type: string): DnsRecord {
  reader.short()
  const ttl = reader.long()
  const length = reader.short()
  const end = reader.at + length
  const data = decodeRecordData(type, reader, length)
  reader.at = Math.max(reader.at, end)
  return { name, type, ttl, data }
}

function decodeOptions(reader: Reader): Pick<DnsMessage, 'udpSize' | 'cookie'> {
  const udpSize = reader.short()
  reader.long()
  const end = reader.short() + reader.at
  let cookie = ''
  while (reader.at < end && reader.isInBounds) {
    const code = reader.short()
    const bytes = reader.text(reader.short())
    if (code === optionCookie) cookie = hexOf(bytes)
  }
  return { udpSize, ...(cookie ? { cookie } : {}) }
}

const hexOf = (bytes: string) =>
  Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('')
