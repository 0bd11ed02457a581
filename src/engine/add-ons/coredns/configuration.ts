// Turns parsed server blocks into plugin chains and server settings, as CoreDNS's `core/dnsserver`
// package does.
import { withPort } from '../../api/networking/address-range'
import { type Micros, seconds } from '../../sim/time'
import type { CorefileDirective, ServerBlock } from './corefile'
import { plugins } from './directives'
import { durationOf, type Handler, type PluginDeps, replyOf, wrongArgCount } from './plugin'
import { isLoopback, type ListenAddresses, parseBinding } from './plugins/bind'
import { corefileGaps } from './support'
import { CorefileError } from './tokens'
import { isWithin, parseZoneKey } from './zones'

export interface ReloadSettings {
  readonly interval: Micros
  readonly jitter: Micros
}

/** One zone of a server block, with the block's plugin chain. */
export interface ServedZone extends ListenAddresses {
  readonly zone: string
  readonly handler: Handler
  /** Whether the block has a `view`, which lets other blocks have the same zone. */
  readonly hasView: boolean
}

/** The server configuration that results from a Corefile. */
export interface DnsConfiguration {
  /** The zones of each port, in the Corefile's order. */
  readonly servers: ReadonlyMap<number, readonly ServedZone[]>
  readonly health: { readonly port: number; readonly lameduck: Micros } | undefined
  readonly ready: number | undefined
  readonly metrics: number | undefined
  readonly reload: ReloadSettings | undefined
  /**
   * Whether the `kubernetes` plugin is configured. If so, the server waits for its caches to sync.
   */
  readonly hasKubernetes: boolean
  /** Callbacks that plugins registered, to be run once the server is listening. */
  readonly startupHooks: readonly (() => void)[]
}

const defaultReload = { interval: seconds(30), jitter: seconds(15) }
/**
 * The maximum number of CNAME records that one query follows. It ends loops through several zones
 * or a `rewrite`.
 */
const aliasesMax = 8
const reloadIntervalMin = seconds(2)

/**
 * Sets up the plugins of each server block. Throws `CorefileError` if the configuration is invalid.
 */
export function configure(
  blocks: readonly ServerBlock[],
  deps: PluginDeps,
  defaultPort: number,
): DnsConfiguration {
  const servers = new Map<number, ServedZone[]>()
  const startupHooks: (() => void)[] = []
  for (const { keys: keyStrings, directives } of blocks) {
    const keys = keyStrings.map((text) => parseZoneKey(text, defaultPort))
    const lookup: Handler = ({ aliases = 0, ...query }) => {
      if (aliases >= aliasesMax) return replyOf('SERVFAIL')
      return handlerForPort(
        servers,
        keys[0]?.port ?? defaultPort,
      )({ ...query, aliases: aliases + 1 })
    }
    const block = { keys, deps, lookup, onStart: (action: () => void) => startupHooks.push(action) }
    const handler = buildChain(directives, block)
    const binds = directives.filter(({ name }) => name === 'bind')
    const binding = withPluginName('bind', () => parseBinding(binds, deps.addresses))
    const hasView = directives.some(({ name }) => name === 'view')
    for (const { zone, port } of keys) {
      const served = { ...binding, zone, handler, hasView }
      const others = servers.get(port) ?? []
      if (others.some((other) => overlaps(served, other))) {
        throw new CorefileError(`cannot serve dns://${zone}:${port} - it is already defined`)
      }
      if (binding.foreign) {
        const address = withPort(binding.foreign, port)
        throw new CorefileError(
          `Listen: listen tcp ${address}: bind: cannot assign requested address`,
        )
      }
      servers.set(port, [...others, served])
    }
  }
  for (const gap of corefileGaps(blocks)) deps.log('WARNING', deps.recordGap(gap))
  const all = blocks.flatMap(({ directives }) => directives)
  const find = <T>(name: string, parse: (line: CorefileDirective) => T): T | undefined => {
    const line = all.find((directive) => directive.name === name)
    return line && withPluginName(name, () => parse(line))
  }
  return {
    servers,
    startupHooks,
    health: find('health', parseHealth),
    ready: find('ready', ({ args }) => portOf(args, 8181)),
    metrics: find('prometheus', ({ args }) => portOf(args, 9153)),
    reload: find('reload', parseReload),
    hasKubernetes: all.some(({ name }) => name === 'kubernetes'),
  }
}

const overlaps = (a: ServedZone, b: ServedZone): boolean =>
  a.zone === b.zone &&
  !a.hasView &&
  !b.hasView &&
  ((a.hasLoopback && b.hasLoopback) || (a.hasPodAddress && b.hasPodAddress))

function buildChain(
  directives: readonly CorefileDirective[],
  block: Parameters<NonNullable<ReturnType<typeof plugins.get>>>[1],
): Handler {
  let last = 'server'
  const noNextPluginMessage = () => `plugin/${last}: no next plugin found`
  let handler: Handler = () => replyOf('SERVFAIL', { error: noNextPluginMessage() })
  let isEmpty = true
  for (const [name, plugin] of [...plugins].reverse()) {
    const lines = directives.filter((line) => line.name === name)
    if (lines.length === 0) continue
    if (isEmpty) last = name
    isEmpty = false
    const next = handler
    handler = withPluginName(name, () => plugin(lines, block, next))
  }
  return isEmpty ? () => replyOf('REFUSED') : handler
}

/** Runs a plugin's setup function, and prefixes any `CorefileError` with the plugin's name. */
function withPluginName<T>(name: string, setup: () => T): T {
  try {
    return setup()
  } catch (error) {
    if (error instanceof CorefileError) throw new CorefileError(`plugin/${name}: ${error.message}`)
    throw error
  }
}

/**
 * Returns the handler for a port. It passes each query to the server block with the longest
 * matching zone, and responds with REFUSED if no zone matches.
 */
export function handlerForPort(servers: DnsConfiguration['servers'], port: number): Handler {
  const zones = servers.get(port)
  return (query) => {
    let found: ServedZone | undefined
    for (const served of zones ?? []) {
      const { zone, hasLoopback, hasPodAddress } = served
      if (!isWithin(query.name, zone) || zone.length <= (found?.zone.length ?? 0)) continue
      const isInternal = query.aliases !== undefined
      if (isInternal || (isLoopback(query.client) ? hasLoopback : hasPodAddress)) found = served
    }
    return found?.handler(query) ?? replyOf('REFUSED')
  }
}

const portOf = ([address = '']: readonly string[], defaultPort: number) =>
  Number(/:(\d+)$/.exec(address)?.[1] ?? defaultPort)

function parseHealth(line: CorefileDirective) {
  if (line.args.length > 1) wrongArgCount(line)
  let lameduck = 0
  for (const option of line.block) {
    if (option.name !== 'lameduck' || option.args.length !== 1) wrongArgCount(option)
    lameduck = durationOf(option.args[0] as string)
  }
  return { port: portOf(line.args, 8080), lameduck }
}

function parseReload(line: CorefileDirective): ReloadSettings {
  const [interval, jitter, ...more] = line.args.map(durationOf)
  if (more.length > 0) wrongArgCount(line)
  const found = {
    interval: interval ?? defaultReload.interval,
    jitter: jitter ?? defaultReload.jitter,
  }
  if (found.interval < reloadIntervalMin)
    throw new CorefileError('interval value must be greater or equal to 2s')
  if (found.jitter !== 0 && found.jitter < seconds(1))
    throw new CorefileError('jitter value must be 0 or greater or equal to 1s')
  return { ...found, jitter: Math.min(found.jitter, found.interval / 2) }
}
