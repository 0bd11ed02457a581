// RESP, the Redis serialization protocol, and `redis-cli`'s formatting of replies.

/**
 * A Redis reply: a simple string (`ok`), an error, an integer, a bulk string, nil (undefined) or an
 * array.
 */
export type RedisReply =
  | { readonly ok: string }
  | { readonly error: string }
  | number
  | string
  | undefined
  | readonly RedisReply[]

/** Encodes a reply as RESP, which a user can see with `nc`. */
export function encodeResp(reply: RedisReply): string {
  if (reply === undefined) return '$-1\r\n'
  if (typeof reply === 'number') return `:${reply}\r\n`
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  if ('ok' in reply) return `+${reply.ok}\r\n`
  if ('error' in reply) return `-${reply.error}\r\n`
  return `*${reply.length}\r\n${reply.map(encodeResp).join('')}`
}

export function decodeResp(text: string): RedisReply {
  let index = 0
  const decodeNext = (): RedisReply => {
    const end = text.indexOf('\r\n', index)
    const [char, rest] = [text[index], text.slice(index + 1, end)]
    index = end + 2
    if (char === '+') return { ok: rest }
    if (char === '-') return { error: rest }
    if (char === ':') return Number(rest)
    if (char === '*') return Array.from({ length: Math.max(0, Number(rest)) }, decodeNext)
    const length = Number(rest)
    if (!(length >= 0)) return undefined
    const value = text.slice(index, index + length)
    index += length + 2
    return value
  }
  return decodeNext()
}

/**
 * Parses a command that is encoded as a RESP array of bulk strings. Undefined if the command is
 * still incomplete.
 */
export function parseRespCommand(text: string): string[] | undefined {
  const [head = '', count] = /^\*(\d+)\r\n/.exec(text) ?? []
  const args: string[] = []
  let index = head.length
  while (head !== '' && args.length < Number(count)) {
    const [size = '', length] = /^\$(\d+)\r\n/.exec(text.slice(index, index + 16)) ?? []
    const end = index + size.length + Number(length)
    if (size === '' || text.length < end + 2) return undefined
    args.push(text.slice(index + size.length, end))
    index = end + 2
  }
  return head === '' ? undefined : args
}

/**
 * Formats a reply as `redis-cli` prints it: with types and quotes on a terminal, and raw otherwise.
 */
export function formatReply(reply: RedisReply, isTerminal: boolean, indent = ''): string {
  if (!isTerminal) return formatRawReply(reply)
  if (reply === undefined) return '(nil)\n'
  if (typeof reply === 'number') return `(integer) ${reply}\n`
  if (typeof reply === 'string') return `"${escapeString(reply)}"\n`
  if ('ok' in reply) return `${reply.ok}\n`
  if ('error' in reply) return `(error) ${reply.error}\n`
  if (reply.length === 0) return '(empty array)\n'
  const width = String(reply.length).length
  return reply
    .map((item, i) => {
      const number = `${String(i + 1).padStart(width)}) `
      return `${i === 0 ? '' : indent}${number}${formatReply(item, true, indent + ' '.repeat(width + 2))}`
    })
    .join('')
}

function formatRawReply(reply: RedisReply): string {
  if (reply === undefined) return '\n'
  if (typeof reply === 'number' || typeof reply === 'string') return `${reply}\n`
  if ('ok' in reply) return `${reply.ok}\n`
  if ('error' in reply) return `${reply.error}\n\n`
  return reply.length === 0 ? '\n' : reply.map(formatRawReply).join('')
}

function escapeString(text: string): string {
  return text.replace(
    /["\\\n\r\t]/g,
    (char) => ({ '\n': '\\n', '\r': '\\r', '\t': '\\t' })[char] ?? `\\${char}`,
  )
}

/** Splits an inline command into arguments, like Redis's `sdssplitargs`. Quotes preserve spaces. */
export function splitRedisArgs(line: string): string[] {
  const args = line.match(/"(?:[^"\\]|\\.)*"|'[^']*'|\S+/g) ?? []
  return args.map((arg) => {
    if (/^".*"$/s.test(arg)) {
      return arg
        .slice(1, -1)
        .replace(/\\(.)/g, (_, char: string) => ({ n: '\n', t: '\t', r: '\r' })[char] ?? char)
    }
    return /^'.*'$/s.test(arg) ? arg.slice(1, -1) : arg
  })
}
