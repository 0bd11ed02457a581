import type { Bytes } from '../../../../../std/bytes'
import { bytesOf } from '../../../../../std/bytes'
import { formatNumber, pad } from '../format'
import { AwkRuntimeError } from './runtime-error'
import { numberOf, type Scalar, StrNum, scalarToString } from './value'

const directivePattern = /%([-+ #0]*)(\*|\d+)?(?:\.(\*|\d+)?)?([a-zA-Z%])/g

/**
 * awk's `sprintf`. A missing argument counts as `''` or 0, or is an error if `isStrict` is set, as
 * in mawk. `numberFormat` is CONVFMT.
 */
export function awkSprintf(
  format: Bytes,
  values: readonly Scalar[],
  { numberFormat, isStrict }: { numberFormat: string; isStrict: boolean },
): Bytes {
  let next = 0
  const nextArgument = () => {
    if (next < values.length || !isStrict) return values[next++]
    const message = `not enough arguments passed to printf("${format}")`
    throw new AwkRuntimeError(`run time error: ${message}`)
  }
  return format.replace(
    directivePattern,
    (all, flags: string, width?: string, precision?: string, kind = '') => {
      if (kind === '%') return '%'
      if (!/[cdiouxXeEfFgGs]/.test(kind)) return all
      const fieldWidth = width === '*' ? numberOf(nextArgument()) : Number(width ?? 0)
      const hasPrecision = /\.\D?[a-zA-Z]$|\.\*|\.\d/.test(all)
      const fieldPrecision = precision === '*' ? numberOf(nextArgument()) : Number(precision ?? 0)
      const spec = {
        flags: fieldWidth < 0 ? `${flags}-` : flags,
        width: Math.abs(fieldWidth),
        precision: hasPrecision ? fieldPrecision : undefined,
        kind,
      }
      const value = nextArgument()
      if (kind === 's')
        return pad(scalarToString(value, numberFormat).slice(0, spec.precision), spec)
      if (kind === 'c') return pad(character(value), spec)
      return formatNumber(spec, numberOf(value))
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
  const text = value instanceof StrNum ? value.text : (value ?? '')
  return text.slice(0, 1) || '\0'
}
