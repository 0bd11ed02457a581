// The plugins, plugin options and flags of CoreDNS that are simulated. All others get a warning.

import {
  ignoredOptions,
  type OptionSupport,
  unsimulatedOptions,
} from '../../api/machinery/not-simulated'
import type { Gap } from '../../std/gap'
import type { CorefileDirective, ServerBlock } from './corefile'
import { isAddress } from './zones'

/** The simulated plugins, with their options. A rule type of `rewrite` counts as an option. */
export const optionSupport: ReadonlyMap<string, OptionSupport> = new Map(
  Object.entries({
    bind: { simulated: 'except' },
    cache: { simulated: 'success denial disable serve_stale servfail keepttl' },
    errors: { simulated: '' },
    file: { simulated: 'fallthrough', redundant: 'upstream' },
    forward: {
      simulated: `except force_tcp policy max_concurrent max_fails health_check next failover
        failfast_all_unhealthy_upstreams`,
      redundant: 'prefer_udp',
    },
    health: { simulated: 'lameduck' },
    hosts: { simulated: 'fallthrough no_reverse ttl' },
    kubernetes: {
      simulated:
        'pods ttl fallthrough namespaces ignore endpoint_pod_names labels namespace_labels',
    },
    loadbalance: { simulated: 'round_robin' },
    log: { simulated: 'class' },
    loop: { simulated: '' },
    prometheus: { simulated: '' },
    ready: { simulated: '' },
    reload: { simulated: '' },
    rewrite: { simulated: 'name type ttl rcode' },
    template: {
      simulated: 'match answer additional authority rcode fallthrough',
      redundant: 'upstream',
    },
    whoami: { simulated: '' },
  }),
)

export const pluginSupport: OptionSupport = { simulated: [...optionSupport.keys()].join(' ') }
export const flagSupport: OptionSupport = { simulated: 'conf dns.port p' }

function optionsOf({ name, args, block }: CorefileDirective): readonly string[] {
  const options = block.map((option) => option.name)
  if (name === 'hosts') return options.filter((option) => !isAddress(option))
  if (name === 'loadbalance') return [...args.slice(0, 1), ...options]
  if (name !== 'rewrite') return options
  const words = [...args, ...block.flatMap((line) => [line.name, ...line.args])]
  return words
    .map((word) => word.toLowerCase())
    .filter((word) => word !== 'stop' && word !== 'continue')
    .slice(0, 1)
}

/** Returns the gaps for what a Corefile uses and Kubarium ignores: one for each plugin's options. */
export function corefileGaps(blocks: readonly ServerBlock[]): Gap[] {
  const directives = blocks.flatMap((block) => block.directives)
  const names = directives.map(({ name }) => name)
  const schemes = blocks.flatMap(({ keys }) => keys.flatMap((key) => /^\w+:\/\//.exec(key) ?? []))
  const gaps = [
    ignoredOptions(unsimulatedOptions(names, pluginSupport), 'plugin', 'field'),
    ignoredOptions(unsimulatedOptions(schemes, { simulated: 'dns://' }), 'transport', 'field'),
  ]
  for (const [plugin, support] of optionSupport) {
    const given = directives.filter(({ name }) => name === plugin).flatMap(optionsOf)
    const gap = ignoredOptions(unsimulatedOptions(given, support), 'option', 'field')
    if (gap) gaps.push({ ...gap, notice: `plugin/${plugin}: ${gap.notice}` })
  }
  return gaps.filter((gap) => gap !== undefined)
}

/** Returns the gap for the flags that Kubarium ignores. Undefined if there are none. */
export function flagGap(args: readonly string[]): Gap | undefined {
  const given = args.flatMap((arg) => /^--?([a-z][^=]*)/.exec(arg)?.[1] ?? [])
  return ignoredOptions(unsimulatedOptions(given, flagSupport).map((name) => `-${name}`))
}

/** Returns the arguments after the flags. Go's `flag` stops at the first word that isn't a flag. */
export function extraArguments(args: readonly string[]): readonly string[] {
  const takesValue = /^--?(conf|dns\.port|p|pidfile)$/
  for (let index = 0; index < args.length; index += takesValue.test(args[index]!) ? 2 : 1) {
    if (args[index] === '--') return args.slice(index + 1)
    if (!/^-./.test(args[index]!)) return args.slice(index)
  }
  return []
}
