import { ipvsRules, kernelNetwork } from '../../../node/network/kernel'
import type { ProcessEnv } from '../../../sim/process'
import type { Program } from '../../../userland/shell/process'
import { kernelTables } from '../iptables/kernel-tables'
import { type IpSet, kernelSets } from './ip-sets'

const version = 'v7.22'
const usage = "Try `ipset help' for more information.\n"
const portsMax = 65_535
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
    const words = process.args.slice(1)
    const [verb = '', name] = words.filter((word) => !word.startsWith('-'))
    const asked = words.find((word) => /^-(L|S|v|V)$|^--(list|save|version)$/.test(word)) ?? verb
    const fail = function* (text: string) {
      yield* process.errors.write(`ipset ${version}: ${text}\n`)
      return 1
    }
    if (/^(-v|-V|--version|version)$/.test(asked)) {
      yield* process.print(`ipset ${version}, protocol version: 7\n`)
      return 0
    }
    if (asked === '') return yield* fail(`No command specified.\n${usage}`.trimEnd())
    if (!/^(-L|-S|--list|--save|list|save)$/.test(asked)) {
      return yield* fail('sets can only be listed here, with list or save')
    }
    const wanted = verb === asked ? name : verb || undefined
    const kernel = kernelNetwork(env.host)
    const rules = ipvsRules(kernel)
    const sets = rules ? kernelSets(kernel.topology, rules, env.self.ip) : []
    const shown = sets.filter((set) => wanted === undefined || set.name === wanted)
    if (wanted !== undefined && shown.length === 0) {
      return yield* fail('The set with the given name does not exist')
    }
    const isShort = words.some((word) => /^(-n|-name)$/.test(word))
    const isTerse = words.some((word) => /^(-t|-terse)$/.test(word))
    const isSaved = /save|-S/.test(asked)
    const tables = kernelTables({ host: env.host, nodeIp: env.self.ip, podRange })
    const asking = tables.flatMap(({ chains }) =>
      chains.flatMap(({ rules: all }) => all.flatMap(({ matches = [] }) => matches)),
    )
    const references = ({ name: own }: IpSet) =>
      asking.filter(({ saved }) => saved.includes(` ${own} `)).length
    const texts = shown.map((set) => {
      if (isShort) return `${set.name}\n`
      return isSaved ? savedText(set) : listedText(set, references(set), isTerse)
    })
    yield* process.print(texts.join(isShort || isSaved ? '' : '\n'))
    return 0
  }
}

const headerOf = ({ type }: IpSet): string =>
  type === 'bitmap:port' ? `range 0-${portsMax}` : 'family inet hashsize 1024 maxelem 65536'

const revisions: { readonly [type in IpSet['type']]: number } = {
  'hash:ip,port': 7,
  'hash:ip,port,ip': 7,
  'hash:ip,port,net': 9,
  'bitmap:port': 3,
  'hash:ip': 6,
}

function listedText(set: IpSet, references: number, isTerse: boolean): string {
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

const savedText = (set: IpSet): string =>
  [
    `create ${set.name} ${set.type} ${headerOf(set)}`,
    ...set.members.map((member) => `add ${set.name} ${member}`),
  ]
    .map((line) => `${line}\n`)
    .join('')
