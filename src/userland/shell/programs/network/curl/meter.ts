const head = `  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current
                                 Dload  Upload   Total   Spent    Left  Speed
`

/**
 * Formats the progress meter of a completed transfer. curl prints it to standard error unless the
 * response goes to a terminal.
 */
export function meterText(received: number, sent: number, seconds: number): string {
  const speed = (bytes: number) => amount(seconds > 0 ? bytes / seconds : 0)
  const total = received + sent
  const share = (bytes: number) => String(bytes > 0 ? 100 : 0).padStart(3)
  const times = '--:--:-- --:--:-- --:--:--'
  const last = [
    `${share(total)} ${amount(total)}  ${share(received)} ${amount(received)}  ${share(sent)} ${amount(sent)}`,
    ` ${speed(received)}  ${speed(sent)} ${times} ${speed(total)}`,
  ].join(' ')
  return `${head}${zero}${last}\n`
}

export const zero =
  '\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0\r'

/** The progress meter of a transfer that failed before any data arrived. */
export const emptyMeter = `${head}${zero}`

/** Formats a byte count in five characters for the progress meter: `12345`, `976k`, `97.6M`. */
function amount(bytes: number): string {
  const whole = Math.round(bytes)
  if (whole < 100_000) return String(whole).padStart(5)
  if (whole < 10_240_000) return `${Math.floor(whole / 1024)}k`.padStart(5)
  const mega = whole / 1_048_576
  return mega < 100 ? `${mega.toFixed(1)}M`.padStart(5) : `${Math.floor(mega)}M`.padStart(5)
}
