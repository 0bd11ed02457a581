// Read-only `iptables` and `iptables-save`, and their IPv6 variants, with the output of the
// nf_tables backend.
import type { ProcessEnv } from '../../../sim/process'
import type { Process, Program } from '../../../userland/shell/process'
import { kernelTables } from './kernel-tables'
import { listedText } from './list-text'
import { savedRule, savedText, version } from './save-text'

const names = ['filter', 'nat', 'mangle']
const changes =
  /^(-[ADIRFZNXPE]|--(append|delete|insert|replace|flush|zero|new-chain|delete-chain|policy|rename-chain))$/
const badArguments = 2

const fail = function* (process: Process, text: string, code: number) {
  yield* process.errors.write(`${process.args[0]} ${version} (nf_tables): ${text}\n`)
  return code
}

/**
 * The node's address and the cluster's pod CIDR in one IP family: IPv4 for `iptables`, IPv6 for
 * `ip6tables`.
 */
export interface PacketRules {
  readonly nodeIp: string
  readonly podRange: string
}

/**
 * Replaces IPv4-specific terms in the output with their IPv6 equivalents. Output for IPv4 is
 * returned unchanged.
 */
function worded(text: string, { nodeIp }: PacketRules): string {
  if (!nodeIp.includes(':')) return text
  return text
    .replaceAll('icmp-port-unreachable', 'icmp6-port-unreachable')
    .replaceAll('255.255.255.255', Array(8).fill('ffff').join(':'))
    .replaceAll('0.0.0.0/0', '::/0')
    .replaceAll('iptables-save', 'ip6tables-save')
}

/** Creates the `iptables-save [-t TABLE]` program. */
export function iptablesSave(env: ProcessEnv, of: PacketRules): Program {
  return function* (process) {
    const words = process.args.slice(1)
    const at = words.findIndex((word) => word === '-t' || word === '--table')
    const wanted = at < 0 ? undefined : words[at + 1]
    if (wanted !== undefined && !names.includes(wanted)) {
      return yield* fail(process, `Cannot initialize: table '${wanted}' does not exist`, 1)
    }
    const tables = kernelTables({ host: env.host, ...of }).filter(
      ({ name }) => wanted === undefined || name === wanted,
    )
    yield* process.print(worded(savedText(tables, process.computer.now()), of))
    return 0
  }
}

interface Asked {
  readonly table: string
  readonly verb: 'L' | 'S' | undefined
  readonly chain: string | undefined
  /** The remaining options, without dashes, such as `n`, `v` and `line-numbers`. */
  readonly flags: ReadonlySet<string>
}

/**
 * Parses `iptables` arguments such as `-t nat -nvL KUBE-SERVICES`. Short options may be combined.
 */
function read(words: readonly string[]): Asked {
  const flags = new Set<string>()
  let [table, verb, chain]: [string, Asked['verb'], string | undefined] = [
    'filter',
    undefined,
    undefined,
  ]
  const rest = [...words]
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const long = { '--list': 'L', '--list-rules': 'S', '--table': 't' }[word]
    if (word.startsWith('--') && !long) flags.add(word.slice(2))
    else if (!word.startsWith('-')) chain = word
    else {
      for (const letter of long ?? word.slice(1)) {
        if (letter === 't') table = rest.shift() ?? ''
        else if (letter === 'L' || letter === 'S') verb = letter
        else flags.add(letter)
      }
    }
  }
  return { table, verb, chain, flags }
}

/**
 * Creates the `iptables` program, which can only list rules. In the simulation, users can't change
 * the rules of the kubelet and kube-proxy.
 */
export function iptables(env: ProcessEnv, of: PacketRules): Program {
  return function* (process) {
    const words = process.args.slice(1)
    if (words.includes('--version') || words.includes('-V')) {
      yield* process.print(`${process.args[0]} ${version} (nf_tables)\n`)
      return 0
    }
    if (words.some((word) => changes.test(word))) {
      const text = 'rules can only be listed here, with -L, -S or iptables-save'
      return yield* fail(process, text, badArguments)
    }
    const { table: name, verb, chain, flags } = read(words)
    if (!verb) {
      const text =
        "no command specified\nTry `iptables -h' or 'iptables --help' for more information."
      return yield* fail(process, text, badArguments)
    }
    const table = kernelTables({ host: env.host, ...of }).find((one) => one.name === name)
    if (!table) {
      const text = `can't initialize iptables table \`${name}': Table does not exist (do you need to insmod?)\nPerhaps iptables or your kernel needs to be upgraded.`
      return yield* fail(process, text, 3)
    }
    const shown = table.chains.filter((one) => chain === undefined || one.name === chain)
    if (shown.length === 0) {
      yield* process.errors.write(`${process.args[0]}: No chain/target/match by that name.\n`)
      return 1
    }
    if (verb === 'S') {
      const heads = shown.map((one) =>
        one.policy ? `-P ${one.name} ${one.policy}` : `-N ${one.name}`,
      )
      const rules = shown.flatMap((one) => one.rules.map((rule) => savedRule(one.name, rule)))
      yield* process.print(worded([...heads, ...rules].map((line) => `${line}\n`).join(''), of))
      return 0
    }
    const how = {
      isNumeric: flags.has('n') || flags.has('numeric'),
      isVerbose: flags.has('v') || flags.has('verbose'),
      hasNumbers: flags.has('line-numbers'),
    }
    yield* process.print(worded(listedText(table, shown, how), of))
    return 0
  }
}
