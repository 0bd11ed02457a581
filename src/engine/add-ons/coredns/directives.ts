import { optionNames } from '../../api/machinery/not-simulated'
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
import { pluginSupport } from './support'

/**
 * The simulated plugins that answer queries or modify responses, in the order in which a query
 * passes through them. CoreDNS fixes this order in `plugin.cfg`.
 */
export const plugins: ReadonlyMap<string, Plugin> = new Map([
  ...Object.entries({ errors, log, loadbalance, cache, rewrite, template, hosts, kubernetes }),
  ...Object.entries({ file, loop, forward, whoami }),
])

/** The plugins that are compiled into CoreDNS. Any other directive is a parse error. */
export const knownDirectives: ReadonlySet<string> = new Set([
  ...optionNames(pluginSupport.simulated),
  ...optionNames(
    `acl any auto autopath azure bufsize cancel chaos clouddns debug dns64 dnssec dnstap erratic etcd
    geoip grpc grpc_server header https https3 k8s_external local metadata minimal multisocket nomad
    nsid on pprof proxyproto quic root route53 secondary sign timeouts tls trace transfer tsig view`,
  ),
])
