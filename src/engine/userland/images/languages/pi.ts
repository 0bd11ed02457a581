/**
 * The maximum number of digits of pi to compute. The Job example in the Kubernetes documentation
 * requests 2000.
 */
const digitsMax = 10_000

/**
 * Returns the output of a Perl one-liner such as `perl -Mbignum=bpi -wle 'print bpi(60)'`.
 * Undefined for any other script.
 */
export function piScriptOutput(argv: readonly string[]): string | undefined {
  const digits = Number(/^\s*print\s+bpi\((\d+)\);?\s*$/.exec(argv.at(-1) ?? '')?.[1])
  return digits >= 2 && digits <= digitsMax ? computePi(digits) : undefined
}

/**
 * Computes pi, rounded to `digits` significant digits, using Machin's formula with ten guard
 * digits.
 */
function computePi(digits: number): string {
  const unit = 10n ** BigInt(digits + 9)
  const pi = 4n * (4n * arccot(5n, unit) - arccot(239n, unit))
  const rounded = String((pi + 5n * 10n ** 9n) / 10n ** 10n)
  return `${rounded[0]}.${rounded.slice(1)}`
}

function arccot(x: bigint, unit: bigint): bigint {
  let power = unit / x
  let sum = power
  for (let n = 3n, sign = -1n; power !== 0n; n += 2n, sign = -sign) {
    power /= x * x
    sum += (sign * power) / n
  }
  return sum
}
