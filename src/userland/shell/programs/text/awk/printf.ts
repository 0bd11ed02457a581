import type { Bytes } from '../../../../files/bytes'
import { bytesOf } from '../../../../files/bytes'
import { formatNumber, pad } from '../format'
import { AwkFault } from './fault'
import { Given, numberOf, type Scalar, textOfValue } from './value'

const directive = /%([-+ #0]*)(\*|\d+)?(?:\.(\*|\d+)?)?([a-zA-Z%])/g

/**
 * awk's `sprintf`. A missing argument counts as `''` or 0, or is an error if `isStrict` is set, as
 * in mawk. `numberFormat` is CONVFMT.
 */
export function printed(
  format: Bytes,
  values: readonly Scalar[],
  { numbers, isStrict }: { numbers: string; isStrict: boolean },
): Bytes {
  let next = 0
  const take = () => {
    if (next < values.length || !isStrict) return values[next++]
    const what = `not enough arguments passed to printf("${format}")`
    throw new AwkFault(`run time error: ${what}`)
  }
  return format.replace(
    directive,
    (all, flags: string, width?: string, precision?: string, kind = '') => {
      if (kind === '%') return '%'
      if (!/[cdiouxXeEfFgGs]/.test(kind)) return all
      const room = width === '*' ? numberOf(take()) : Number(width ?? 0)
      const hasPoint = /\.\D?[a-zA-Z]$|\.\*|\.\d/.test(all)
      const exact = precision === '*' ? numberOf(take()) : Number(precision ?? 0)
      const own = {
        flags: room < 0 ? `${flags}-` : flags,
        width: Math.abs(room),
        precision: hasPoint ? exact : undefined,
        kind,
      }
      const value = take()
      if (kind === 's') return pad(textOfValue(value, numbers).slice(0, own.precision), own)
      if (kind === 'c') return pad(character(value), own)
      return formatNumber(own, numberOf(value))
    },
  )
}

/** Formats `%c`: a number is a character code, and a string contributes its first byte. */
function character(value: Scalar): Bytes {
  if (typeof value === 'number') {
    return value < 256
      ? String.fromCharCode(value & 255)
      : bytesOf(String.fromCodePoint(value & 0xffff))
  }
  const text = value instanceof Given ? value.text : (value ?? '')
  return text.slice(0, 1) || '\0'
}
