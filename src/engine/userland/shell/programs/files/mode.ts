/**
 * Parses a mode such as `644` or `u+x,go-w` into a function from a file's old mode to its new mode.
 * Undefined if the string is invalid.
 */
export function parseMode(
  text: string,
  umask = 0o022,
): ((mode: number, isDirectory: boolean) => number) | undefined {
  if (/^[0-7]{1,5}$/.test(text)) {
    const mode = Number.parseInt(text, 8)
    if (mode > 0o7777) return undefined
    // A directory keeps its setuid and setgid bits, unless the octal mode has five digits.
    return (oldMode, isDirectory) =>
      isDirectory && text.length < 5 ? mode | (oldMode & 0o6000) : mode
  }
  const clauses = text.split(',').map((clause) => parseClause(clause, umask))
  if (clauses.includes(undefined)) return undefined
  return (oldMode, isDirectory) =>
    clauses.reduce((mode, clause) => clause?.(mode, isDirectory) ?? mode, oldMode)
}

type ModeChange = (mode: number, isDirectory: boolean) => number

/** The mode bits that each of `u`, `g`, `o` and `a` affects. */
const classMasks: { readonly [who: string]: number } = {
  u: 0o4700,
  g: 0o2070,
  o: 0o1007,
  a: 0o7777,
}

function parseClause(clause: string, umask: number): ModeChange | undefined {
  const [, who = '', actions = ''] = /^([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)$/.exec(clause) ?? []
  if (actions === '') return undefined
  const classMask = [...who].reduce((bits, one) => bits | (classMasks[one] ?? 0), 0)
  const mask = who === '' ? 0o7777 & ~umask : classMask
  return (oldMode, isDirectory) => {
    let mode = oldMode
    for (const [, operator, permissions = ''] of actions.matchAll(/([-+=])([ugo]|[rwxXst]*)/g)) {
      const bits = bitsOf(permissions, mode, isDirectory) & mask
      if (operator === '+') mode |= bits
      else if (operator === '-') mode &= ~bits
      else
        mode = (mode & ~(who === '' ? 0o777 : classMask & (isDirectory ? 0o1777 : 0o7777))) | bits
    }
    return mode
  }
}

function bitsOf(permissions: string, mode: number, isDirectory: boolean): number {
  const shift = { u: 6, g: 3, o: 0 }[permissions]
  if (shift !== undefined) return ((mode >> shift) & 7) * 0o111
  const bits: { readonly [permission: string]: number } = {
    r: 0o444,
    w: 0o222,
    x: 0o111,
    s: 0o6000,
    t: 0o1000,
    X: isDirectory || (mode & 0o111) !== 0 ? 0o111 : 0,
  }
  return [...permissions].reduce((sum, permission) => sum | (bits[permission] ?? 0), 0)
}
