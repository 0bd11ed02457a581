import type { Plugin } from './plugin'
import { cache } from './plugins/cache'
import { file } from './plugins/file'
import { forward } from './plugins/forward'
import { hosts } from './plugins/hosts'
import { kubernetes } from './plugins/kubernetes'
import { errors, log } from './plugins/logging'
import { loop } from './plugins/loop'
import { rewrite } from './plugins/rewrite'
import { loadbalance, whoami } from './plugins/small'
import { template } from './plugins/template'

/**
 * The simulated plugins that answer queries or modify responses, in the order in which a query
 * passes through them. CoreDNS fixes this order in `plugin.cfg`.
 */
export const plugins: ReadonlyMap<string, Plugin> = new Map([
  ...Object.entries({ errors, log, loadbalance, cache, rewrite, template, hosts, kubernetes }),
  ...Object.entries({ file, loop, forward, whoami }),
])

/** Directives that configure the server process and are not part of the query chain. */
export const serverDirectives = ['health', 'ready', 'prometheus', 'reload'] as const

/**
 * Directives that are accepted silently, because they have no observable effect in the simulation.
 */
const ignoredDirectives =
  `root metadata cancel timeouts multisocket bufsize bind debug nsid minimal pprof trace tls
  dnstap view`.split(/\s+/)

/** CoreDNS plugins that are not simulated. Using one logs a warning and has no other effect. */
export const unsimulatedDirectives: ReadonlySet<string> = new Set(
  `geoip proxyproto quic grpc_server https https3 local dns64 acl any chaos tsig header dnssec
  autopath transfer route53 azure clouddns k8s_external auto secondary etcd grpc erratic on sign
  nomad`.split(/\s+/),
)

export const knownDirectives: ReadonlySet<string> = new Set([
  ...plugins.keys(),
  ...serverDirectives,
  ...ignoredDirectives,
  ...unsimulatedDirectives,
])
