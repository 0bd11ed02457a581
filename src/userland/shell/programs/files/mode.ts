/**
 * Parses a mode such as `644` or `u+x,go-w` into a function from a file's old mode to its new mode.
 * Undefined if the string is invalid.
 */
export function parseMode(
  text: string,
  umask = 0o022,
): ((mode: number, isFolder: boolean) => number) | undefined {
  if (/^[0-7]{1,5}$/.test(text)) {
    const mode = Number.parseInt(text, 8)
    if (mode > 0o7777) return undefined
    // A directory keeps its setuid and setgid bits, unless the octal mode has five digits.
    return (old, isFolder) => (isFolder && text.length < 5 ? mode | (old & 0o6000) : mode)
  }
  const clauses = text.split(',').map((clause) => parseClause(clause, umask))
  if (clauses.includes(undefined)) return undefined
  return (old, isFolder) => clauses.reduce((mode, clause) => clause?.(mode, isFolder) ?? mode, old)
}

type Change = (mode: number, isFolder: boolean) => number

/** The mode bits that each of `u`, `g`, `o` and `a` affects. */
const places: { readonly [who: string]: number } = { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 }

function parseClause(clause: string, umask: number): Change | undefined {
  const [, who = '', actions = ''] = /^([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)$/.exec(clause) ?? []
  if (actions === '') return undefined
  const place = [...who].reduce((bits, one) => bits | (places[one] ?? 0), 0)
  const mask = who === '' ? 0o7777 & ~umask : place
  return (old, isFolder) => {
    let mode = old
    for (const [, sign, rights = ''] of actions.matchAll(/([-+=])([ugo]|[rwxXst]*)/g)) {
      const bits = bitsOf(rights, mode, isFolder) & mask
      if (sign === '+') mode |= bits
      else if (sign === '-') mode &= ~bits
      else mode = (mode & ~(who === '' ? 0o777 : place & (isFolder ? 0o1777 : 0o7777))) | bits
    }
    return mode
  }
}

function bitsOf(rights: string, mode: number, isFolder: boolean): number {
  const shift = { u: 6, g: 3, o: 0 }[rights]
  if (shift !== undefined) return ((mode >> shift) & 7) * 0o111
  const bits: { readonly [right: string]: number } = {
    r: 0o444,
    w: 0o222,
    x: 0o111,
    s: 0o6000,
    t: 0o1000,
    X: isFolder || (mode & 0o111) !== 0 ? 0o111 : 0,
  }
  return [...rights].reduce((sum, right) => sum | (bits[right] ?? 0), 0)
}
