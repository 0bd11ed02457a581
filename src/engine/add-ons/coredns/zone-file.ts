import type { DnsRecord } from '../../userland/dns/message'
import { recordTypes } from '../../userland/dns/record-data'

/** For each record type, the indexes of the data fields that are domain names. */
const nameFieldIndexes: { readonly [type: string]: readonly number[] } = {
  CNAME: [0],
  NS: [0],
  PTR: [0],
  MX: [1],
  SRV: [3],
  SOA: [0, 1],
}
const defaultTtl = 3_600
const unitSeconds: { readonly [unit: string]: number } = {
  s: 1,
  m: 60,
  h: 3_600,
  d: 86_400,
  w: 604_800,
}

/** Parses a TTL such as `3600`, `1h` or `2w3d` into seconds. Undefined if it is invalid. */
function parseTtl(text: string): number | undefined {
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
  let pending = ''
  let depth = 0
  for (const line of text.split('\n')) {
    const uncommented = line.replace(/("[^"]*")|;.*$/g, (_, quoted) => quoted ?? '')
    const unquoted = uncommented.replace(/"[^"]*"/g, '')
    depth += (unquoted.match(/\(/g)?.length ?? 0) - (unquoted.match(/\)/g)?.length ?? 0)
    pending += `${depth > 0 || pending ? `${uncommented} ` : uncommented}`
    if (depth > 0) continue
    lines.push(pending.replace(/("[^"]*")|[()]/g, (_, quoted) => quoted ?? ' '))
    pending = ''
  }
  return lines
}

/**
 * Parses a zone file (RFC 1035) into records. On a syntax error, returns the offending line as a
 * string.
 */
export function parseZone(text: string, zone: string): readonly DnsRecord[] | string {
  const records: DnsRecord[] = []
  let [origin, owner, ttl] = [zone, zone, defaultTtl]
  const qualify = (name: string) => {
    if (name === '@') return origin
    return (name.endsWith('.') ? name : `${name}.${origin === '.' ? '' : origin}`).toLowerCase()
  }
  for (const line of linesOf(text)) {
    const tokens = line.match(/"[^"]*"|\S+/g) ?? []
    if (tokens.length === 0) continue
    const [first = '', second = ''] = tokens
    if (first === '$ORIGIN') origin = qualify(second)
    else if (first === '$TTL') ttl = parseTtl(second) ?? ttl
    else {
      if (/^\S/.test(line)) owner = qualify(tokens.shift() as string)
      let recordTtl = ttl
      while (tokens[0] !== undefined && !recordTypes.has(tokens[0].toUpperCase())) {
        const token = tokens.shift() as string
        const time = parseTtl(token)
        if (time === undefined && !/^IN$/i.test(token)) return line.trim()
        recordTtl = time ?? recordTtl
      }
      const type = tokens.shift()?.toUpperCase()
      if (type === undefined || tokens.length === 0) return line.trim()
      const nameIndexes = nameFieldIndexes[type] ?? []
      const data = tokens.map((token, index) => {
        if (nameIndexes.includes(index)) return qualify(token)
        return type === 'SOA' ? String(parseTtl(token) ?? token) : token
      })
      records.push({ name: owner, type, ttl: recordTtl, data: data.join(' ') })
    }
  }
  return records
}
