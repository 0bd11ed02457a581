// Read-only `iptables` and `iptables-save`, and their IPv6 variants, with the output of the
// nf_tables backend.

import type { ProcessEnv } from '../../../sim/process'
import { refusedGap } from '../../../std/gap'
import { reportUnsimulated } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { kernelTables } from './kernel-tables'
import { formatChainList } from './list-text'
import { formatSavedRule, formatSavedTables, iptablesVersion } from './save-text'

const tableNames = ['filter', 'nat', 'mangle']
const mutatingOptionPattern =
  /^(-[ADIRFZNXPE]|--(append|delete|insert|replace|flush|zero|new-chain|delete-chain|policy|rename-chain))$/
/** The flags of a listing that are simulated, or that change nothing because counters are 0. */
const silentFlagPattern = /^(n|numeric|v|verbose|line-numbers|w|wait|x|exact)$/
const usageExitCode = 2

const fail = function* (process: Process, text: string, code: number) {
  yield* process.errors.write(`${process.args[0]} ${iptablesVersion} (nf_tables): ${text}\n`)
  return code
}

/**
 * The node's address and the cluster's pod CIDR in one IP family: IPv4 for `iptables`, IPv6 for
 * `ip6tables`.
 */
export interface FamilyAddresses {
  readonly nodeIp: string
  readonly podRange: string
}

/**
 * Replaces IPv4-specific terms in the output with their IPv6 equivalents. Output for IPv4 is
 * returned unchanged.
 */
function adaptToFamily(text: string, { nodeIp }: FamilyAddresses): string {
  if (!nodeIp.includes(':')) return text
  return text
    .replaceAll('icmp-port-unreachable', 'icmp6-port-unreachable')
    .replaceAll('255.255.255.255', Array(8).fill('ffff').join(':'))
    .replaceAll('0.0.0.0/0', '::/0')
    .replaceAll('iptables-save', 'ip6tables-save')
}

/** Creates the `iptables-save [-t TABLE]` program. */
export function iptablesSave(env: ProcessEnv, addresses: FamilyAddresses): Program {
  return function* (process) {
    const args = process.args.slice(1)
    const index = args.findIndex((arg) => arg === '-t' || arg === '--table')
    yield* reportUnsimulated(
      process,
      args.filter((arg) => /^-(?!t$|-table$)/.test(arg)),
    )
    const tableName = index < 0 ? undefined : args[index + 1]
    if (tableName !== undefined && !tableNames.includes(tableName)) {
      return yield* fail(process, `Cannot initialize: table '${tableName}' does not exist`, 1)
    }
    const tables = kernelTables({ host: env.host, ...addresses }).filter(
      ({ name }) => tableName === undefined || name === tableName,
    )
    yield* process.print(
      adaptToFamily(formatSavedTables(tables, process.computer.now()), addresses),
    )
    return 0
  }
}

interface IptablesArgs {
  readonly table: string
  readonly verb: 'L' | 'S' | undefined
  readonly chain: string | undefined
  /**
   * The iptables options that take no value, without their dashes, such as `n`, `v` and
   * `line-numbers`.
   */
  readonly flags: ReadonlySet<string>
}

/**
 * Parses `iptables` arguments such as `-t nat -nvL KUBE-SERVICES`. Short options may be combined.
 */
function parseArgs(args: readonly string[]): IptablesArgs {
  const flags = new Set<string>()
  let [table, verb, chain]: [string, IptablesArgs['verb'], string | undefined] = [
    'filter',
    undefined,
    undefined,
  ]
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const long = { '--list': 'L', '--list-rules': 'S', '--table': 't' }[arg]
    if (arg.startsWith('--') && !long) flags.add(arg.slice(2))
    else if (!arg.startsWith('-')) chain = arg
    else {
      for (const option of long ?? arg.slice(1)) {
        if (option === 't') table = rest.shift() ?? ''
        else if (option === 'L' || option === 'S') verb = option
        else flags.add(option)
      }
    }
  }
  return { table, verb, chain, flags }
}

/**
 * Creates the `iptables` program, which can only list rules. In the simulation, users can't change
 * the rules of the kubelet and kube-proxy.
 */
export function iptables(env: ProcessEnv, addresses: FamilyAddresses): Program {
  return function* (process) {
    const args = process.args.slice(1)
    if (args.includes('--version') || args.includes('-V')) {
      yield* process.print(`${process.args[0]} ${iptablesVersion} (nf_tables)\n`)
      return 0
    }
    const change = args.find((arg) => mutatingOptionPattern.test(arg))
    if (change) {
      const gap = refusedGap(
        'option',
        `iptables ${change}`,
        "Kubarium doesn't simulate changes to rules; list them with -L, -S or iptables-save",
      )
      return yield* fail(process, process.computer.recordGap(gap), usageExitCode)
    }
    const { table: name, verb, chain, flags } = parseArgs(args)
    const ignored = [...flags].filter((flag) => !silentFlagPattern.test(flag))
    yield* reportUnsimulated(
      process,
      ignored.map((flag) => (flag.length > 1 ? `--${flag}` : `-${flag}`)),
    )
    if (!verb) {
      const text =
        "no command specified\nTry `iptables -h' or 'iptables --help' for more information."
      return yield* fail(process, text, usageExitCode)
    }
    const table = kernelTables({ host: env.host, ...addresses }).find(
      (candidate) => candidate.name === name,
    )
    if (!table) {
      const text = `can't initialize iptables table \`${name}': Table does not exist (do you need to insmod?)\nPerhaps iptables or your kernel needs to be upgraded.`
      return yield* fail(process, text, 3)
    }
    const chains = table.chains.filter((item) => chain === undefined || item.name === chain)
    if (chains.length === 0) {
      yield* process.errors.write(`${process.args[0]}: No chain/target/match by that name.\n`)
      return 1
    }
    if (verb === 'S') {
      const chainLines = chains.map((chain) =>
        chain.policy ? `-P ${chain.name} ${chain.policy}` : `-N ${chain.name}`,
      )
      const rules = chains.flatMap((chain) =>
        chain.rules.map((rule) => formatSavedRule(chain.name, rule)),
      )
      yield* process.print(
        adaptToFamily([...chainLines, ...rules].map((line) => `${line}\n`).join(''), addresses),
      )
      return 0
    }
    const listOptions = {
      isNumeric: flags.has('n') || flags.has('numeric'),
      isVerbose: flags.has('v') || flags.has('verbose'),
      hasNumbers: flags.has('line-numbers'),
    }
    yield* process.print(adaptToFamily(formatChainList(table, chains, listOptions), addresses))
    return 0
  }
}
