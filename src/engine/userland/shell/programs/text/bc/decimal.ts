import { ProgramError, refusedGap } from '../../../../../std/gap'

// bc's numbers, with POSIX's rules for the scale of a result.

/** The number `digits / 10 ** scale`. */
export interface Decimal {
  readonly digits: bigint
  readonly scale: number
}

export class BcError extends ProgramError {}

const digitsMax = 20_000

function checkLength(length: number): void {
  if (length > digitsMax)
    throw new BcError(
      refusedGap('operand', 'bc digits', `Kubarium's bc is limited to ${digitsMax} digits`),
    )
}

export function parseDecimal(text: string): Decimal {
  return { digits: BigInt(text.replace('.', '')), scale: text.split('.')[1]?.length ?? 0 }
}

export function formatDecimal({ digits, scale }: Decimal): string {
  if (digits === 0n || scale === 0) return String(digits)
  const text = String(digits).replace('-', '').padStart(scale, '0')
  return `${digits < 0n ? '-' : ''}${text.slice(0, -scale)}.${text.slice(-scale)}`
}

/** Truncates or pads the fraction. */
export function rescale({ digits, scale }: Decimal, to: number): Decimal {
  checkLength(Math.max(to, String(digits).length))
  const factor = 10n ** BigInt(Math.abs(to - scale))
  return { digits: to < scale ? digits / factor : digits * factor, scale: to }
}

/** Applies a binary operator. `scale` is the value of bc's variable. */
export function calculate(
  operator: string,
  [a, b]: readonly [Decimal, Decimal],
  scale: number,
): Decimal {
  const common = Math.max(a.scale, b.scale)
  const [x, y] = [rescale(a, common).digits, rescale(b, common).digits]
  switch (operator) {
    case '+':
      return { digits: x + y, scale: common }
    case '-':
      return { digits: x - y, scale: common }
    case '*':
      return truncate(product(a, b), Math.max(scale, common))
    case '/':
      if (y === 0n) throw new BcError('Runtime error (func=(main), adr=3): Divide by zero')
      return { digits: rescale(a, common + scale).digits / y, scale }
    case '%':
      return calculate('-', [a, product(calculate('/', [a, b], scale), b)], scale)
    case '^': {
      const exponent = Math.abs(Number(rescale(b, 0).digits))
      checkLength(exponent * formatDecimal(a).length)
      const power = { digits: a.digits ** BigInt(exponent), scale: a.scale * exponent }
      if (y < 0n) return calculate('/', [parseDecimal('1'), power], scale)
      return truncate(power, Math.max(scale, a.scale))
    }
    default: {
      const order = x < y ? '<' : x > y ? '>' : '='
      return { digits: BigInt(operator === '!=' ? x !== y : operator.includes(order)), scale: 0 }
    }
  }
}

const product = (a: Decimal, b: Decimal): Decimal => ({
  digits: a.digits * b.digits,
  scale: a.scale + b.scale,
})
const truncate = (value: Decimal, scale: number): Decimal =>
  rescale(value, Math.min(value.scale, scale))

/** Euler's series, for arguments from -1 to 1. Example Jobs compute pi as `4*a(1)`. */
export function arctangent(x: Decimal, scale: number): Decimal {
  const [p, q] = [x.digits, 10n ** BigInt(x.scale)]
  if (p * p > q * q)
    throw new BcError(refusedGap('operand', 'a(x)', 'Kubarium simulates a(x) only from -1 to 1'))
  checkLength(scale * Math.max(1, x.scale))
  const workingScale = scale + 10
  const norm = p * p + q * q
  let term = (10n ** BigInt(workingScale) * p * q) / norm
  let digits = 0n
  for (let n = 2n; term !== 0n; n += 2n) {
    digits += term
    term = (term * n * p * p) / ((n + 1n) * norm)
  }
  return rescale({ digits, scale: workingScale }, scale)
}
