const units = ['', 'K', 'M', 'G', 'T', 'P']

/** Formats a size like GNU's `-h` (`4.9K`, `12K`): rounded up, with a decimal only below ten. */
export function formatGnuSize(bytes: number, base = 1_024): string {
  let value = bytes
  let unit = 0
  while (value >= base && unit < units.length - 1) {
    value /= base
    unit++
  }
  if (unit === 0) return String(bytes)
  const tenths = Math.ceil(value * 10) / 10
  if (tenths < 10) return `${tenths.toFixed(1)}${units[unit]}`
  const rounded = Math.ceil(value)
  return rounded === base ? `1.0${units[unit + 1]}` : `${rounded}${units[unit]}`
}

/** Formats a size like busybox's `-h` (`4.9K`, `12.0K`): rounded to the nearest tenth. */
export function formatBusyboxSize(bytes: number): string {
  let value = bytes
  let unit = 0
  while (value >= 1_024 && unit < units.length - 1) {
    value /= 1_024
    unit++
  }
  if (unit === 0) return String(bytes)
  const tenths = Math.round(value * 10) / 10
  return `${tenths.toFixed(1)}${units[unit]}`
}
