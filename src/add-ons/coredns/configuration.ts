// Turns parsed server blocks into plugin chains and server settings, as CoreDNS's `core/dnsserver`
// package does.
import { parseGoDuration } from '../../api/machinery/go-duration'
import { type Micros, seconds } from '../../sim/time'
import type { Directive, ServerBlock } from './corefile'
import { absent, plugins } from './directives'
import { type Handler, replyOf, type Surroundings, wrongCount } from './plugin'
import { CorefileFault } from './tokens'
import { isWithin, readKey } from './zones'

export interface Reloading {
  readonly interval: Micros
  readonly jitter: Micros
}

/** The server configuration that results from a Corefile. */
export interface Configuration {
  /** The plugin chains, by port and then by zone. */
  readonly servers: ReadonlyMap<number, ReadonlyMap<string, Handler>>
  readonly health: { readonly port: number; readonly lameduck: Micros } | undefined
  readonly ready: number | undefined
  readonly metrics: number | undefined
  readonly reload: Reloading | undefined
  /**
   * Whether the `kubernetes` plugin is configured. If so, the server waits for its caches to sync.
   */
  readonly isForCluster: boolean
  /** Callbacks that plugins registered, to be run once the server is listening. */
  readonly starts: readonly (() => void)[]
}

const reloadUsual = { interval: seconds(30), jitter: seconds(15) }
/** The limit that ends a loop of CNAME records through several zones or a `rewrite`. */
const aliasesMax = 8
const reloadLeast = seconds(2)

/**
 * Sets up the plugins of each server block. Throws `CorefileError` if the configuration is invalid.
 */
export function configure(
  blocks: readonly ServerBlock[],
  around: Surroundings,
  usualPort: number,
): Configuration {
  const servers = new Map<number, Map<string, Handler>>()
  const starts: (() => void)[] = []
  for (const { keys: texts, directives } of blocks) {
    const keys = texts.map((text) => readKey(text, usualPort))
    const ask: Handler = ({ aliases = 0, ...query }) => {
      if (aliases >= aliasesMax) return replyOf('SERVFAIL')
      return answerAt(servers, keys[0]?.port ?? usualPort)({ ...query, aliases: aliases + 1 })
    }
    const block = { keys, around, ask, onStart: (action: () => void) => starts.push(action) }
    const handler = chain(directives, block)
    for (const { zone, port } of keys) {
      const zones = servers.get(port) ?? new Map<string, Handler>()
      if (zones.has(zone)) {
        throw new CorefileFault(`cannot serve dns://${zone}:${port} - it is already defined`)
      }
      servers.set(port, zones.set(zone, handler))
    }
  }
  const all = blocks.flatMap(({ directives }) => directives)
  const find = <T>(name: string, read: (line: Directive) => T): T | undefined => {
    const line = all.find((one) => one.name === name)
    return line && within(name, () => read(line))
  }
  return {
    servers,
    starts,
    health: find('health', healthOf),
    ready: find('ready', ({ args }) => portOf(args, 8181)),
    metrics: find('prometheus', ({ args }) => portOf(args, 9153)),
    reload: find('reload', reloadingOf),
    isForCluster: all.some(({ name }) => name === 'kubernetes'),
  }
}

function chain(
  directives: readonly Directive[],
  block: Parameters<NonNullable<ReturnType<typeof plugins.get>>>[1],
): Handler {
  for (const { name } of directives) {
    if (absent.has(name))
      block.around.say('WARNING', `plugin/${name}: it is not simulated, and does nothing`)
  }
  let last = 'server'
  const error = () => `plugin/${last}: no next plugin found`
  let handler: Handler = () => replyOf('SERVFAIL', { error: error() })
  let isEmpty = true
  for (const [name, plugin] of [...plugins].reverse()) {
    const lines = directives.filter((line) => line.name === name)
    if (lines.length === 0) continue
    if (isEmpty) last = name
    isEmpty = false
    const next = handler
    handler = within(name, () => plugin(lines, block, next))
  }
  return isEmpty ? () => replyOf('REFUSED') : handler
}

/** Runs a plugin's setup function, and prefixes any `CorefileError` with the plugin's name. */
function within<T>(name: string, read: () => T): T {
  try {
    return read()
  } catch (fault) {
    if (fault instanceof CorefileFault) throw new CorefileFault(`plugin/${name}: ${fault.message}`)
    throw fault
  }
}

/**
 * Returns the handler for a port. It passes each query to the server block with the longest
 * matching zone, and responds with REFUSED if no zone matches.
 */
export function answerAt(servers: Configuration['servers'], port: number): Handler {
  const zones = servers.get(port)
  return (query) => {
    let found: string | undefined
    for (const zone of zones?.keys() ?? []) {
      if (isWithin(query.name, zone) && zone.length > (found?.length ?? 0)) found = zone
    }
    const handler = found === undefined ? undefined : zones?.get(found)
    return handler?.(query) ?? replyOf('REFUSED')
  }
}

const portOf = ([address = '']: readonly string[], usual: number) =>
  Number(/:(\d+)$/.exec(address)?.[1] ?? usual)

function healthOf(line: Directive) {
  if (line.args.length > 1) wrongCount(line)
  let lameduck = 0
  for (const option of line.block) {
    if (option.name !== 'lameduck' || option.args.length !== 1) wrongCount(option)
    lameduck = durationOf(option.args[0] as string)
  }
  return { port: portOf(line.args, 8080), lameduck }
}

function reloadingOf(line: Directive): Reloading {
  const [interval, jitter, ...more] = line.args.map(durationOf)
  if (more.length > 0) wrongCount(line)
  const found = { interval: interval ?? reloadUsual.interval, jitter: jitter ?? reloadUsual.jitter }
  if (found.interval < reloadLeast)
    throw new CorefileFault('interval value must be greater or equal to 2s')
  if (found.jitter !== 0 && found.jitter < seconds(1))
    throw new CorefileFault('jitter value must be 0 or greater or equal to 1s')
  return { ...found, jitter: Math.min(found.jitter, found.interval / 2) }
}

function durationOf(text: string): Micros {
  const parsed = parseGoDuration(text)
  if (typeof parsed === 'string') throw new CorefileFault(parsed)
  return parsed
}
