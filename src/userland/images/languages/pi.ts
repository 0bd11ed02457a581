/** So many digits are the most that are worked out: `print bpi(2000)` is what people ask for. */
const digitsMax = 10_000

/** What `perl -Mbignum=bpi -wle 'print bpi(60)'` prints; undefined for other scripts. */
export function printedPi(argv: readonly string[]): string | undefined {
  const digits = Number(/^\s*print\s+bpi\((\d+)\);?\s*$/.exec(argv.at(-1) ?? '')?.[1])
  return digits >= 2 && digits <= digitsMax ? piText(digits) : undefined
}

/** So many significant digits, the last one rounded: Machin's formula with ten digits to spare. */
function piText(digits: number): string {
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
