// Go's `Time.Format` and `time.Parse`, whose layouts are examples such as `2006-01-02`.

import { monthNames, parseTime } from '../../../../api/machinery/time'
import { type Micros, seconds } from '../../../../sim/time'
import { spend } from '../../../../std/go-template/limits'
import { sprintf } from '../../../../std/go-template/printf'
import { formatDate } from '../../../../userland/shell/dates'

/** The `strftime` conversion for each element of a layout. */
const conversions = new Map(
  [
    ...'January=B Jan=b Monday=A Mon=a 2006=Y 002=j 01=m 02=d _2=e 03=I 04=M 05=S 06=y'.split(' '),
    ...'15=H 1=-m 2=-d 3=-I 4=-M 5=-S PM=p pm=P'.split(' '),
  ].map((pair) => pair.split('=') as [string, string]),
)

const elementPattern = new RegExp(
  String.raw`_(?=2006)|${[...conversions.keys()].join('|')}|MST|[-Z]07(?::?00)?|[.,](?:0+|9+)(?!\d)|.`,
  'gs',
)
const elementSteps = 40

/** Formats a time in a zone that is `offset` seconds ahead of UTC. */
export function formatLayout(time: Micros, layout: string, offset = 0): string {
  spend(layout.length * elementSteps)
  const format = (conversion: string) => formatDate(time + seconds(offset), `%${conversion}`)
  const zone = formatDate(seconds(Math.abs(offset)), `${offset < 0 ? '-' : '+'}%H:%M`)
  return layout.replace(elementPattern, (element) => {
    const conversion = conversions.get(element)
    if (conversion) return format(conversion)
    if (element.length === 1) return element
    // The zone data has no abbreviations. Go also prints the offset for a zone without one.
    if (element === 'MST') return offset === 0 ? 'UTC' : zone.replace(':', '')
    if (element.startsWith('Z') && offset === 0) return 'Z'
    if (element.includes('07')) {
      return element.includes(':') ? zone : zone.replace(':', '').slice(0, element.length)
    }
    const fraction = `${element[0]}${format('N')}`.slice(0, element.length)
    return element.endsWith('9') ? fraction.replace(/[.,]?0*$/, '') : fraction
  })
}

/** Returns Go's error message if `text` doesn't match the layout. */
export function parseLayout(layout: string, text: string): Micros | string {
  spend(layout.length * elementSteps)
  const fields: { [conversion: string]: string } = {}
  let rest = text
  for (const [element] of layout.matchAll(elementPattern)) {
    const conversion = conversions.get(element)?.at(-1) ?? (element.includes('07') ? 'z' : '')
    const found = readElement(rest, element, conversion)
    if (found === undefined) {
      return sprintf('parsing time %q as %q: cannot parse %q as %q', [text, layout, rest, element])
    }
    fields[conversion] = found
    rest = rest.slice(found.length)
  }
  if (rest !== '') return sprintf('parsing time %q: extra text: %q', [text, rest])
  const { y, B, b = B, e = '1', d = e, I = '0', M = '0', S = '0', P, p = P, z = 'Z' } = fields
  const year = fields.Y ?? (y ? `${Number(y) < 69 ? 20 : 19}${y}` : '0000')
  const month = b ? monthNames.indexOf(b.slice(0, 3)) + 1 : (fields.m ?? 1)
  const hour = fields.H ?? (p ? (Number(I) % 12) + (/^p/i.test(p) ? 12 : 0) : I)
  const zone = z.replace(/(\d\d):?(\d\d)?/, (_, hours, minutes = '00') => `${hours}:${minutes}`)
  const numbers = [month, d, hour, M].map(BigInt)
  const time = parseTime(sprintf('%s-%02d-%02dT%02d:%02d:%02s%s', [year, ...numbers, S, zone]))
  return time ?? sprintf('parsing time %q: value out of range', [text])
}

/** Returns the start of `text` that an element matches. Undefined if it doesn't match. */
function readElement(text: string, element: string, conversion: string): string | undefined {
  if (conversion === 'z') return /^(Z|[-+]\d\d(:?\d\d)?)/.exec(text)?.[0]
  if (conversion === 'Y') return /^\d{4}/.exec(text)?.[0]
  // The seconds include their fraction, whether or not the layout has one.
  if (conversion === 'S') return /^\d\d?(\.\d+)?/.exec(text)?.[0]
  if (/^[.,]\d/.test(element)) return ''
  if (/^[a-z]{2}/i.test(element)) return /^[a-z]+/i.exec(text)?.[0]
  if (conversion) return (element.startsWith('0') ? /^\d\d/ : /^ ?\d\d?/).exec(text)?.[0]
  return text.startsWith(element) ? element : undefined
}
