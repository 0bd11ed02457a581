import type { DnsRecord } from '../../userland/dns/message'
import { recordTypes } from '../../userland/dns/record-data'

/** For each record type, the indexes of the data fields that are domain names. */
const namesAt: { readonly [type: string]: readonly number[] } = {
  CNAME: [0],
  NS: [0],
  PTR: [0],
  MX: [1],
  SRV: [3],
  SOA: [0, 1],
}
const usualTtl = 3_600
const unitSeconds: { readonly [unit: string]: number } = {
  s: 1,
  m: 60,
  h: 3_600,
  d: 86_400,
  w: 604_800,
}

/** Parses a TTL such as `3600`, `1h` or `2w3d` into seconds. Undefined if it is invalid. */
function secondsOf(text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text)
  if (!/^(\d+[smhdw])+$/i.test(text)) return undefined
  return (text.toLowerCase().match(/\d+[smhdw]/g) ?? []).reduce(
    (sum, part) => sum + Number.parseInt(part, 10) * (unitSeconds[part.slice(-1)] ?? 0),
    0,
  )
}

/**
 * Splits a zone file into logical lines: parentheses continue a record across lines, and `;` starts
 * a comment.
 */
function linesOf(text: string): string[] {
  const lines: string[] = []
  let open = ''
  let depth = 0
  for (const line of text.split('\n')) {
    const bare = line.replace(/("[^"]*")|;.*$/g, (_, quoted) => quoted ?? '')
    const signs = bare.replace(/"[^"]*"/g, '')
    depth += (signs.match(/\(/g)?.length ?? 0) - (signs.match(/\)/g)?.length ?? 0)
    open += `${depth > 0 || open ? `${bare} ` : bare}`
    if (depth > 0) continue
    lines.push(open.replace(/("[^"]*")|[()]/g, (_, quoted) => quoted ?? ' '))
    open = ''
  }
  return lines
}

/**
 * Parses a zone file (RFC 1035) into records. On a syntax error, returns the offending line as a
 * string.
 */
export function parseZone(text: string, zone: string): readonly DnsRecord[] | string {
  const records: DnsRecord[] = []
  let [origin, owner, ttl] = [zone, zone, usualTtl]
  const whole = (name: string) => {
    if (name === '@') return origin
    return (name.endsWith('.') ? name : `${name}.${origin === '.' ? '' : origin}`).toLowerCase()
  }
  for (const line of linesOf(text)) {
    const words = line.match(/"[^"]*"|\S+/g) ?? []
    if (words.length === 0) continue
    const [first = '', second = ''] = words
    if (first === '$ORIGIN') origin = whole(second)
    else if (first === '$TTL') ttl = secondsOf(second) ?? ttl
    else {
      if (/^\S/.test(line)) owner = whole(words.shift() as string)
      let own = ttl
      while (words[0] !== undefined && !recordTypes.has(words[0].toUpperCase())) {
        const word = words.shift() as string
        const time = secondsOf(word)
        if (time === undefined && !/^IN$/i.test(word)) return line.trim()
        own = time ?? own
      }
      const type = words.shift()?.toUpperCase()
      if (type === undefined || words.length === 0) return line.trim()
      const named = namesAt[type] ?? []
      const data = words.map((word, at) => {
        if (named.includes(at)) return whole(word)
        return type === 'SOA' ? String(secondsOf(word) ?? word) : word
      })
      records.push({ name: owner, type, ttl: own, data: data.join(' ') })
    }
  }
  return records
}
