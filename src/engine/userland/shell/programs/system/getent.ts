import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { newDnsQuery } from '../../../dns/message'
import { candidateNames } from '../../../dns/resolver'
import { parseOptions } from '../../options'
import type { Process } from '../../process'
import { familyOf, isAddress, queryNameServer, readResolverSettings } from '../network/addresses'

const rules = {
  short: 'Ais:',
  long: { 'no-addrconfig': 'A', 'no-idn': 'i', service: 's' },
  ignored: 's',
  redundant: 'A i',
  usage: '[OPTION...] database [key ...]',
  usageExitCodes: { gnu: 64 },
}

/**
 * The `getent` program, which prints entries of system databases such as `passwd`, `group` and
 * `hosts`.
 */
export function* getent(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const [database, ...keys] = options.operands
  const hint = `Try \`${process.args[0]} --help' or \`${process.args[0]} --usage' for more information.\n`
  if (database === undefined) {
    yield* process.reportError('wrong number of arguments')
    yield* process.print(hint)
    return 1
  }
  if (/^(a?hosts|ahostsv[46])$/.test(database) && keys.length > 0)
    return yield* printHosts(process, keys, database)
  const paths: { readonly [name: string]: string } = {
    passwd: '/etc/passwd',
    group: '/etc/group',
    hosts: '/etc/hosts',
    services: '/etc/services',
    shadow: '/etc/shadow',
    protocols: '/etc/protocols',
    networks: '/etc/networks',
  }
  const path = paths[database]
  if (path === undefined) {
    yield* process.errors.write(`Unknown database: ${database}\n`)
    yield* process.print(hint)
    return 1
  }
  const content = process.files.read(path)
  const lines = (content.ok ? content.value : '').split('\n').filter((line) => /^[^#]/.test(line))
  let code = 0
  const found = keys.flatMap((key) => {
    const line = lines.find((candidate) => {
      const fields = candidate.split(/:|\s+/)
      return fields[0] === key || fields[2] === key
    })
    if (line === undefined) code = 2
    return line ?? []
  })
  yield* process.print((keys.length > 0 ? found : lines).map((line) => `${line}\n`).join(''))
  return code
}

/**
 * Resolves and prints host names. The `ahosts`, `ahostsv4` and `ahostsv6` databases print each
 * address once per socket type.
 */
function* printHosts(process: Process, keys: readonly string[], database: string): Task<number> {
  const { network } = process.computer
  const isPerSocketType = database !== 'hosts'
  for (const key of keys) {
    const found = yield* wait(network.resolve(key, seconds(30), { isCheck: true }))
    if (!found.ok) return 2
    const name = yield* canonicalName(process, key)
    const lines = selectAddresses(found.value, database).map((address, index) => {
      const start = address.padEnd(15)
      if (!isPerSocketType) return `${start} ${name}\n`
      return `${start} STREAM ${index === 0 ? name : ''}\n${start} DGRAM  \n${start} RAW    \n`
    })
    yield* process.print(lines.join(''))
  }
  return 0
}

/**
 * Selects the addresses that a `getent` database prints. `hosts` uses IPv4 only if there is no IPv6
 * address; `ahostsv6` then prints IPv4-mapped addresses.
 */
function selectAddresses(addresses: readonly string[], database: string): readonly string[] {
  if (database === 'ahosts') return addresses
  const ipv4 = addresses.filter((address) => familyOf(address) === 4)
  const ipv6 = addresses.filter((address) => familyOf(address) === 6)
  if (database === 'ahostsv4') return ipv4
  if (ipv6.length > 0) return ipv6
  return database === 'hosts' ? ipv4 : ipv4.map((address) => `::ffff:${address}`)
}

/**
 * Returns the fully qualified name that DNS resolves `key` to through the search list. Returns
 * `key` itself for an IP address, for a name in `/etc/hosts`, or if the lookup fails.
 */
function* canonicalName(process: Process, key: string): Task<string> {
  const hostsFile = process.files.read('/etc/hosts')
  const isLocal = isAddress(key) || (hostsFile.ok && hostsFile.value.split(/\s+/).includes(key))
  const settings = readResolverSettings(process.files)
  for (const name of isLocal ? [] : candidateNames(key, settings)) {
    const message = newDnsQuery(name, 'A', process.computer.random(65_536))
    const server = settings.servers[0] as string
    const response = yield* queryNameServer(process, { server, timeout: seconds(5), message })
    if (typeof response === 'string') break
    const [record] = response.answers.filter(({ type }) => type === 'A')
    if (record) return record.name.replace(/\.$/, '')
  }
  return key
}
