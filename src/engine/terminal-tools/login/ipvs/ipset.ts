import { ipvsRules, kernelNetwork } from '../../../node/network/kernel'
import type { ProcessEnv } from '../../../sim/process'
import { refusedGap } from '../../../std/gap'
import { reportUnsimulated } from '../../../userland/shell/options'
import type { Program } from '../../../userland/shell/process'
import { kernelTables } from '../iptables/kernel-tables'
import { type IpSet, kernelIpSets } from './ip-sets'

const version = 'v7.22'
const usage = "Try `ipset help' for more information.\n"
const maxPort = 65_535
/**
 * Approximate sizes in bytes for the `Size in memory` line: a port bitmap, an empty hash set, and
 * one hash entry.
 */
const [bitmapBytes, hashBytes, entryBytes] = [8_264, 208, 64]

/**
 * Creates the `ipset` program, which can only list sets. In the simulation only kube-proxy creates
 * them, in IPVS mode.
 */
export function ipset(env: ProcessEnv, podRange: string): Program {
  return function* (process) {
    const args = process.args.slice(1)
    const [verb = '', name] = args.filter((arg) => !arg.startsWith('-'))
    const command = args.find((arg) => /^-(L|S|v|V)$|^--(list|save|version)$/.test(arg)) ?? verb
    const fail = function* (text: string) {
      yield* process.errors.write(`ipset ${version}: ${text}\n`)
      return 1
    }
    if (/^(-v|-V|--version|version)$/.test(command)) {
      yield* process.print(`ipset ${version}, protocol version: 7\n`)
      return 0
    }
    if (command === '') return yield* fail(`No command specified.\n${usage}`.trimEnd())
    if (!/^(-L|-S|--list|--save|list|save)$/.test(command)) {
      const gap = refusedGap(
        'program',
        `ipset ${command}`,
        'sets can only be listed here, with list or save',
      )
      return yield* fail(process.computer.recordGap(gap))
    }
    const setName = verb === command ? name : verb || undefined
    const kernel = kernelNetwork(env.host)
    const rules = ipvsRules(kernel)
    const sets = rules ? kernelIpSets(kernel.topology, rules, env.self.ip) : []
    const selected = sets.filter((set) => setName === undefined || set.name === setName)
    if (setName !== undefined && selected.length === 0) {
      return yield* fail('The set with the given name does not exist')
    }
    yield* reportUnsimulated(
      process,
      args.filter((arg) => arg !== command && /^-(?!(n|name|t|terse|q|quiet)$)/.test(arg)),
    )
    const isNamesOnly = args.some((arg) => /^(-n|-name)$/.test(arg))
    const isTerse = args.some((arg) => /^(-t|-terse)$/.test(arg))
    const isSaveFormat = /save|-S/.test(command)
    const tables = kernelTables({ host: env.host, nodeIp: env.self.ip, podRange })
    const allMatches = tables.flatMap(({ chains }) =>
      chains.flatMap(({ rules: all }) => all.flatMap(({ matches = [] }) => matches)),
    )
    const references = ({ name: ipSetName }: IpSet) =>
      allMatches.filter(({ saved }) => saved.includes(` ${ipSetName} `)).length
    const outputs = selected.map((set) => {
      if (isNamesOnly) return `${set.name}\n`
      return isSaveFormat ? formatSavedSet(set) : formatListedSet(set, references(set), isTerse)
    })
    yield* process.print(outputs.join(isNamesOnly || isSaveFormat ? '' : '\n'))
    return 0
  }
}

const headerOf = ({ type }: IpSet): string =>
  type === 'bitmap:port' ? `range 0-${maxPort}` : 'family inet hashsize 1024 maxelem 65536'

const revisions: { readonly [type in IpSet['type']]: number } = {
  'hash:ip,port': 7,
  'hash:ip,port,ip': 7,
  'hash:ip,port,net': 9,
  'bitmap:port': 3,
  'hash:ip': 6,
}

function formatListedSet(set: IpSet, references: number, isTerse: boolean): string {
  const { name, type, members } = set
  return [
    `Name: ${name}`,
    `Type: ${type}`,
    `Revision: ${revisions[type]}`,
    `Header: ${headerOf(set)}`,
    `Size in memory: ${type === 'bitmap:port' ? bitmapBytes : hashBytes + members.length * entryBytes}`,
    `References: ${references}`,
    `Number of entries: ${members.length}`,
    ...(isTerse ? [] : ['Members:', ...members]),
  ]
    .map((line) => `${line}\n`)
    .join('')
}

const formatSavedSet = (set: IpSet): string =>
  [
    `create ${set.name} ${set.type} ${headerOf(set)}`,
    ...set.members.map((member) => `add ${set.name} ${member}`),
  ]
    .map((line) => `${line}\n`)
    .join('')
