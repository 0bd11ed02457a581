import type { Task } from '../../../sim/task'
import { reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { flagsOf, memcachedSupport, unsimulatedNames } from '../servers/option-support'
import { Server, simulateStartup } from '../servers/server'

const version = '1.6.39'
const ttlSecondsMax = 2_592_000

interface Item {
  readonly flags: string
  readonly value: string
  /** The wall-clock time at which the item expires. Undefined if it never expires. */
  readonly expiresAt: number | undefined
}

/**
 * A memcached server that implements the text protocol, one line at a time, as `nc` and `telnet`
 * send it.
 */
export function* memcached(process: Process): Task<number> {
  const { args, computer } = process
  if (/^(-V|--version)$/.test(args[1] ?? '')) {
    yield* process.print(`memcached ${version}\n`)
    return 0
  }
  if (process.files.user.uid === 0 && !args.some((arg) => /^(-u|--user)/.test(arg))) {
    yield* process.errors.write("can't run as root without the -u switch\n")
    return 64
  }
  yield* reportUnsimulated(process, unsimulatedNames(flagsOf(args), memcachedSupport))
  const port = Number(args[args.indexOf('-p') + 1]) || 11_211
  yield* simulateStartup(process, 8, 20)
  const items = new Map<string, Item>()
  /**
   * The storage command (such as `set`) that is waiting for its value on the next line, keyed by
   * session.
   */
  const pendingCommands = new Map<string, readonly string[]>()
  const find = (key: string) => {
    const item = items.get(key)
    if (item?.expiresAt !== undefined && item.expiresAt <= computer.now()) items.delete(key)
    return items.get(key)
  }
  const server = new Server(process)
  const isBound = server.listen(port, {
    name: 'memcached',
    onMessage: ({ session, text }) => {
      const line = text.replace(/\r?\n$/, '')
      const pending = pendingCommands.get(session)
      if (pending) {
        pendingCommands.delete(session)
        const [verb, key = '', flags = '0', time = '0'] = pending
        const exists = find(key) !== undefined
        if ((verb === 'add' && exists) || (verb === 'replace' && !exists)) return 'NOT_STORED\r\n'
        const ttlSeconds = Math.min(Number(time), ttlSecondsMax)
        items.set(key, {
          flags,
          value: line,
          expiresAt: ttlSeconds > 0 ? computer.now() + ttlSeconds * 1_000_000 : undefined,
        })
        return 'STORED\r\n'
      }
      return runCommand(line, {
        items,
        find,
        awaitValue: (tokens) => void pendingCommands.set(session, tokens),
      })
    },
  })
  if (!isBound) {
    yield* process.errors.write(
      'bind(): Address already in use\nfailed to listen on TCP port 11211: Address already in use\n',
    )
    return 71
  }
  server.exitOnSignal(['TERM', 'INT'], 0, 10, () =>
    server.printError('Signal handled: Terminated.\n'),
  )
  return yield* server.run()
}

interface CommandContext {
  readonly items: Map<string, Item>
  readonly find: (key: string) => Item | undefined
  readonly awaitValue: (tokens: readonly string[]) => void
}

function runCommand(line: string, { items, find, awaitValue }: CommandContext): string {
  const tokens = line.split(/\s+/)
  const [verb, key = '', delta] = tokens
  switch (verb) {
    case 'get':
    case 'gets': {
      const found = tokens.slice(1).flatMap((name) => {
        const item = find(name)
        return item ? `VALUE ${name} ${item.flags} ${item.value.length}\r\n${item.value}\r\n` : []
      })
      return `${found.join('')}END\r\n`
    }
    case 'set':
    case 'add':
    case 'replace':
      if (tokens.length < 5) return 'ERROR\r\n'
      awaitValue(tokens)
      return ''
    case 'delete':
      return items.delete(key) ? 'DELETED\r\n' : 'NOT_FOUND\r\n'
    case 'incr':
    case 'decr': {
      const item = find(key)
      if (!item) return 'NOT_FOUND\r\n'
      const value = String(
        Math.max(0, Number(item.value) + Number(delta) * (verb === 'incr' ? 1 : -1)),
      )
      items.set(key, { ...item, value })
      return `${value}\r\n`
    }
    case 'flush_all':
      items.clear()
      return 'OK\r\n'
    case 'version':
      return `VERSION ${version}\r\n`
    case 'stats':
      return `STAT pid 1\r\nSTAT version ${version}\r\nSTAT curr_connections 1\r\nSTAT curr_items ${items.size}\r\nSTAT limit_maxbytes 67108864\r\nSTAT threads 4\r\nEND\r\n`
    case 'quit':
    case '':
      return ''
    default:
      return 'ERROR\r\n'
  }
}
