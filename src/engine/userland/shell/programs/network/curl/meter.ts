const header = `  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current
                                 Dload  Upload   Total   Spent    Left  Speed
`

/**
 * Formats the progress meter of a completed transfer. curl prints it to standard error unless the
 * response goes to a terminal.
 */
export function formatProgressMeter(received: number, sent: number, seconds: number): string {
  const speed = (bytes: number) => formatBytes(seconds > 0 ? bytes / seconds : 0)
  const total = received + sent
  const percent = (bytes: number) => String(bytes > 0 ? 100 : 0).padStart(3)
  const times = '--:--:-- --:--:-- --:--:--'
  const finalLine = [
    `${percent(total)} ${formatBytes(total)}  ${percent(received)} ${formatBytes(received)}  ${percent(sent)} ${formatBytes(sent)}`,
    ` ${speed(received)}  ${speed(sent)} ${times} ${speed(total)}`,
  ].join(' ')
  return `${header}${initialLine}${finalLine}\n`
}

export const initialLine =
  '\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0\r'

/** The progress meter of a transfer that failed before any data arrived. */
export const emptyMeter = `${header}${initialLine}`

/** Formats a byte count in five characters for the progress meter: `12345`, `976k`, `97.6M`. */
function formatBytes(bytes: number): string {
  const rounded = Math.round(bytes)
  if (rounded < 100_000) return String(rounded).padStart(5)
  if (rounded < 10_240_000) return `${Math.floor(rounded / 1024)}k`.padStart(5)
  const mega = rounded / 1_048_576
  return mega < 100 ? `${mega.toFixed(1)}M`.padStart(5) : `${Math.floor(mega)}M`.padStart(5)
}
