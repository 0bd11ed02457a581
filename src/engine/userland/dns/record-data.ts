import { formatIpv6, parseIpv6 } from '../../std/ipv6'

/** The numbers of DNS record types, by name. */
export const recordTypes: ReadonlyMap<string, number> = new Map([
  ['A', 1],
  ['NS', 2],
  ['CNAME', 5],
  ['SOA', 6],
  ['PTR', 12],
  ['HINFO', 13],

  ['MX', 15],
  ['TXT', 16],
  ['AAAA', 28],
  ['SRV', 33],
  ['NAPTR', 35],
  ['DS', 43],

  ['HTTPS', 65],
  ['AXFR', 252],
  ['ANY', 255],
  ['CAA', 257],
])

/** A sequential reader for the data (RDATA) of a DNS record. */
export interface RecordDataReader {
  byte(): number
  short(): number
  long(): number
  text(length: number): string
  name(): string
}

export const short = (value = 0) => String.fromCharCode((value >>> 8) & 255, value & 255)
export const long = (value = 0) => short(value >>> 16) + short(value)

/** Encodes a record's data from zone file syntax to wire format. */
export function encodeRecordData(
  type: string,
  data: string,
  encodeName: (name: string) => string,
): string {
  const fields = data.split(' ')
  const number = (index: number) => Number(fields[index] ?? 0)
  switch (type) {
    case 'A':
      return String.fromCharCode(...data.split('.').map(Number))
    case 'AAAA':
      return (parseIpv6(data) ?? []).map(short).join('')
    case 'NS':
    case 'CNAME':
    case 'PTR':
      return encodeName(data)
    case 'MX':
      return short(number(0)) + encodeName(fields[1] ?? '.')
    case 'SRV':
      return short(number(0)) + short(number(1)) + short(number(2)) + encodeName(fields[3] ?? '.')
    case 'SOA':
      return (
        encodeName(fields[0] ?? '.') +
        encodeName(fields[1] ?? '.') +
        [2, 3, 4, 5, 6].map((at) => long(number(at))).join('')
      )
    default:
      return stringsOf(data)
        .map((text) => String.fromCharCode(Math.min(255, text.length)) + text.slice(0, 255))
        .join('')
  }
}

/** Splits record data into quoted strings and bare tokens: `"a b" c` has two. */
const stringsOf = (data: string): string[] =>
  (data.match(/"[^"]*"|\S+/g) ?? []).map((text) => text.replace(/^"|"$/g, ''))

/** Decodes a record's data from wire format to zone file syntax. */
export function decodeRecordData(type: string, reader: RecordDataReader, length: number): string {
  switch (type) {
    case 'A':
      return `${reader.byte()}.${reader.byte()}.${reader.byte()}.${reader.byte()}`
    case 'AAAA':
      return formatIpv6(Array.from({ length: 8 }, () => reader.short()))
    case 'NS':
    case 'CNAME':
    case 'PTR':
      return reader.name()
    case 'MX':
      return `${reader.short()} ${reader.name()}`
    case 'SRV':
      return `${reader.short()} ${reader.short()} ${reader.short()} ${reader.name()}`
    case 'SOA':
      return [reader.name(), reader.name(), ...Array.from({ length: 5 }, () => reader.long())].join(
        ' ',
      )
    default: {
      const strings: string[] = []
      for (let left = length; left > 0;) {
        const text = reader.text(reader.byte())
        strings.push(`"${text}"`)
        left -= text.length + 1
      }
      return strings.join(' ')
    }
  }
}
