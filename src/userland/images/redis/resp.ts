// RESP, the Redis serialization protocol, and `redis-cli`'s formatting of replies.

/**
 * A Redis reply: a simple string (`ok`), an error, an integer, a bulk string, nil (undefined) or an
 * array.
 */
export type Reply =
  | { readonly ok: string }
  | { readonly error: string }
  | number
  | string
  | undefined
  | readonly Reply[]

/** Encodes a reply as RESP, which a user can see with `nc`. */
export function encode(reply: Reply): string {
  if (reply === undefined) return '$-1\r\n'
  if (typeof reply === 'number') return `:${reply}\r\n`
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  if ('ok' in reply) return `+${reply.ok}\r\n`
  if ('error' in reply) return `-${reply.error}\r\n`
  return `*${reply.length}\r\n${reply.map(encode).join('')}`
}

export function decode(text: string): Reply {
  let at = 0
  const next = (): Reply => {
    const end = text.indexOf('\r\n', at)
    const [sign, rest] = [text[at], text.slice(at + 1, end)]
    at = end + 2
    if (sign === '+') return { ok: rest }
    if (sign === '-') return { error: rest }
    if (sign === ':') return Number(rest)
    if (sign === '*') return Array.from({ length: Math.max(0, Number(rest)) }, next)
    const length = Number(rest)
    if (!(length >= 0)) return undefined
    const value = text.slice(at, at + length)
    at += length + 2
    return value
  }
  return next()
}

/**
 * Parses a command that is encoded as a RESP array of bulk strings. Undefined if the command is
 * still incomplete.
 */
export function commandIn(text: string): string[] | undefined {
  const [head = '', count] = /^\*(\d+)\r\n/.exec(text) ?? []
  const words: string[] = []
  let at = head.length
  while (head !== '' && words.length < Number(count)) {
    const [size = '', length] = /^\$(\d+)\r\n/.exec(text.slice(at, at + 16)) ?? []
    const end = at + size.length + Number(length)
    if (size === '' || text.length < end + 2) return undefined
    words.push(text.slice(at + size.length, end))
    at = end + 2
  }
  return head === '' ? undefined : words
}

/**
 * Formats a reply as `redis-cli` prints it: with types and quotes on a terminal, and raw otherwise.
 */
export function shown(reply: Reply, isTerminal: boolean, indent = ''): string {
  if (!isTerminal) return plain(reply)
  if (reply === undefined) return '(nil)\n'
  if (typeof reply === 'number') return `(integer) ${reply}\n`
  if (typeof reply === 'string') return `"${escaped(reply)}"\n`
  if ('ok' in reply) return `${reply.ok}\n`
  if ('error' in reply) return `(error) ${reply.error}\n`
  if (reply.length === 0) return '(empty array)\n'
  const width = String(reply.length).length
  return reply
    .map((item, i) => {
      const number = `${String(i + 1).padStart(width)}) `
      return `${i === 0 ? '' : indent}${number}${shown(item, true, indent + ' '.repeat(width + 2))}`
    })
    .join('')
}

function plain(reply: Reply): string {
  if (reply === undefined) return '\n'
  if (typeof reply === 'number' || typeof reply === 'string') return `${reply}\n`
  if ('ok' in reply) return `${reply.ok}\n`
  if ('error' in reply) return `${reply.error}\n\n`
  return reply.length === 0 ? '\n' : reply.map(plain).join('')
}

function escaped(text: string): string {
  return text.replace(
    /["\\\n\r\t]/g,
    (sign) => ({ '\n': '\\n', '\r': '\\r', '\t': '\\t' })[sign] ?? `\\${sign}`,
  )
}

/** Splits an inline command into arguments, like Redis's `sdssplitargs`. Quotes preserve spaces. */
export function wordsOf(line: string): string[] {
  const words = line.match(/"(?:[^"\\]|\\.)*"|'[^']*'|\S+/g) ?? []
  return words.map((word) => {
    if (/^".*"$/s.test(word)) {
      return word
        .slice(1, -1)
        .replace(/\\(.)/g, (_, sign: string) => ({ n: '\n', t: '\t', r: '\r' })[sign] ?? sign)
    }
    return /^'.*'$/s.test(word) ? word.slice(1, -1) : word
  })
}
