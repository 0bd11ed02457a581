// `ip`, `ifconfig`, `route` and `arp`. Their output is derived from the computer's IP addresses.

import type { Task } from '../../../../sim/task'
import { formatIpv6, parseIpv6 } from '../../../../std/ipv6'
import { defaultDevice, type SocketNetwork } from '../../../net/network'
import { hardwareOf as hardwareFacts } from '../../hardware'
import { reportGap, reportIgnoredOperands, reportUnsimulated, unknownGap } from '../../options'
import type { Process } from '../../process'

/**
 * Returns the MAC address of a pod's interface: `0a:58` followed by its IPv4 address, such as
 * `0a:58:0a:f4:01:05`.
 */
function macAddressOf(address: string): string {
  const parts = address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))
  return ['0a', '58', ...parts].join(':')
}

function subnetOf(address: string): {
  readonly gateway: string
  readonly net: string
  readonly last: string
} {
  const prefix = address.split('.').slice(0, 3).join('.')
  return { gateway: `${prefix}.1`, net: `${prefix}.0`, last: `${prefix}.255` }
}

const capNetAdmin = 2 ** 12

/** Whether the process can change interfaces and routes: it runs as root and has CAP_NET_ADMIN. */
function canConfigureNetwork({ files, computer }: Process): boolean {
  const { capabilities = 0 } = hardwareFacts(computer)
  return files.user.uid === 0 && Math.floor(capabilities / capNetAdmin) % 2 === 1
}

/**
 * Returns an interface's IPv6 link-local address, derived by EUI-64 from the MAC address that
 * belongs to its IPv4 address.
 */
function linkLocalOf(address: string): string {
  const [a = 0, b = 0, c = 0, d = 0] = address.split('.').map(Number)
  return formatIpv6([0xfe80, 0, 0, 0, 0x0858, (a << 8) + 0xff, 0xfe00 + b, (c << 8) + d])
}

/**
 * Returns the /64 subnet of an IPv6 address and its gateway: `fd00:10:244:1::3` is in
 * `fd00:10:244:1::/64`.
 */
function subnetOf6(address: string): { readonly net: string; readonly gateway: string } {
  const groups = [...(parseIpv6(address) ?? []).slice(0, 4), 0, 0, 0]
  return { net: formatIpv6([...groups, 0]), gateway: formatIpv6([...groups, 1]) }
}

const lifetimeLine = '       valid_lft forever preferred_lft forever\n'

/** Formats the `inet6` lines of `ip addr` for the device. Empty if the interface has no IPv6 address. */
function formatInet6Lines({ address, address6 }: SocketNetwork): string {
  if (address6 === undefined) return ''
  const lines = [`${address6}/64 scope global`, `${linkLocalOf(address)}/64 scope link`]
  return lines.map((line) => `    inet6 ${line} \n${lifetimeLine}`).join('')
}

function* printIpv6Routes(process: Process, to?: string): Task<void> {
  const { address6, device = defaultDevice } = process.computer.network
  if (address6 === undefined) return
  const { gateway, net } = subnetOf6(address6)
  const end = 'metric 256 pref medium'
  if (to)
    return yield* process.print(
      `${to} from :: via ${gateway} dev ${device} src ${address6} metric 1024 pref medium\n`,
    )
  yield* printRoutes(
    process,
    `${net}/64 dev ${device} proto kernel ${end}\nfe80::/64 dev ${device} proto kernel ${end}\ndefault via ${gateway} dev ${device} metric 1024 pref medium\n`,
  )
}

/** Parses the words after the object in `ip OBJECT [show] [dev NAME] [scope SCOPE] …`. */
function parseSelector(words: readonly string[]) {
  const others = words.filter(
    (word, i) => word !== 'up' && (i > 0 || !/^(s|sh|sho|show|l|ls|lst|list)$/.test(word)),
  )
  const take = (key: string) =>
    others.includes(key) ? others.splice(others.indexOf(key), 2)[1] : undefined
  return { dev: take('dev'), scope: take('scope'), others }
}

/** The devices that a real node may have, and the keywords of selectors that aren't simulated. */
const unsimulatedNames =
  /^(cni|flannel|docker|veth|cali|tunl|vxlan|cilium|br-|(to|label|type|master|primary|dynamic|permanent)$)/

function* reportUnknownDevice(process: Process, name: string): Task<number> {
  if (unsimulatedNames.test(name)) yield* reportGap(process, unknownGap('operand', name))
  else if (process.style === 'gnu')
    yield* process.errors.write(`Device "${name}" does not exist.\n`)
  else yield* process.reportError(`can't find device '${name}'`)
  return 1
}

/** Prints the lines of a routing table that the command line selects by destination and device. */
export function* printRoutes(process: Process, table: string): Task<number> {
  const { dev, scope, others } = parseSelector(
    process.args.filter((arg) => arg[0] !== '-').slice(2),
  )
  const to = /^(default$|[\d.]+\/|\w*:)/.test(others[0] ?? '') ? others.shift() : undefined
  yield* reportIgnoredOperands(process, scope ? ['scope', scope, ...others] : others)
  const start = to === undefined ? '' : `${to.replace(/^0\.0\.0\.0\/0$/, 'default')} `
  const lines = (table.match(/.*\n/g) ?? []).filter(
    (line) => line.startsWith(start) && (!dev || line.includes(` dev ${dev} `)),
  )
  // The selected device isn't repeated in the lines.
  yield* process.print(lines.map((line) => line.replace(` dev ${dev} `, ' ')).join(''))
  return 0
}

export const reportIpOptions = (process: Process): Task<void> =>
  reportUnsimulated(
    process,
    process.args.filter((arg) => /^-(?![46o]$|oneline|br|c)/.test(arg)),
  )

export function* ip(process: Process): Task<number> {
  const { network } = process.computer
  const { address, device = defaultDevice } = network
  const { gateway, net, last } = subnetOf(address)
  const args = process.args.slice(1)
  const isBrief = args.some((arg) => /^-br(ief)?$/.test(arg))
  const [object = '', ...rest] = args.filter((arg) => !arg.startsWith('-'))
  if (/^(add|del|delete|set|change|replace|flush)$/.test(rest[0] ?? '')) {
    // With the required privileges, `ip add`, `ip set` and similar commands succeed but change
    // nothing, because nothing in the simulation would read the change.
    if (canConfigureNetwork(process)) {
      yield* reportUnsimulated(process, [`ip ${object} ${rest[0]}`])
      return 0
    }
    const text = 'RTNETLINK answers: Operation not permitted'
    yield* process.errors.write(process.style === 'gnu' ? `${text}\n` : `ip: ${text}\n`)
    return 2
  }
  yield* reportIpOptions(process)
  const isAddress = /^a(d(d(r(e(s(s)?)?)?)?)?)?$/.test(object)
  const isLink = /^l(i(n(k)?)?)?$/.test(object)
  const selector = parseSelector(isAddress || isLink ? rest : [])
  const selected = selector.dev ?? selector.others.shift()
  yield* reportIgnoredOperands(process, selector.others)
  if (selected !== undefined && selected !== 'lo' && selected !== device)
    return yield* reportUnknownDevice(process, selected)
  const isOneLine = args.some((arg) => /^-o(neline)?$/.test(arg))
  const isMachine = hardwareFacts(process.computer).limits === undefined
  const label = isMachine ? device : `${device}@if12`
  const state = process.style === 'gnu' ? ' state UNKNOWN group default' : ''
  const up = process.style === 'gnu' ? ' state UP group default' : ''
  const family = args.findLast((arg) => /^-[46]$/.test(arg))
  const links = [
    {
      name: 'lo',
      brief: 'lo               UNKNOWN        ',
      link: `1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue${state} qlen 1000\n    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n`,
      inet: `    inet 127.0.0.1/8 scope host lo\n${lifetimeLine}`,
      inet6: `    inet6 ::1/128 scope host \n${lifetimeLine}`,
    },
    {
      name: device,
      brief: `${label.padEnd(16)} UP             `,
      link: `2: ${label}: <BROADCAST,MULTICAST,UP,LOWER_UP${isMachine ? '' : ',M-DOWN'}> mtu 1500 qdisc noqueue${up} qlen 1000\n    link/ether ${macAddressOf(address)} brd ff:ff:ff:ff:ff:ff\n`,
      inet: `    inet ${address}/24 brd ${last} scope global ${device}\n${lifetimeLine}`,
      inet6: formatInet6Lines(network),
    },
  ].filter(({ name }) => selected === undefined || name === selected)
  if (isAddress) {
    const entries = links.map(({ name, brief, link, inet, inet6 }) => {
      const all = (family === '-6' ? '' : inet) + (family === '-4' ? '' : inet6)
      const addresses = (all.match(/.*\n.*\n/g) ?? []).filter((text) =>
        text.includes(` scope ${selector.scope ?? ''}`),
      )
      if (addresses.length === 0) return ''
      if (isBrief)
        return `${brief}${addresses.map((text) => `${text.trim().split(' ')[1]} `).join('')}\n`
      if (!isOneLine) return link + addresses.join('')
      return addresses.map((text) => `${link[0]}: ${name}${text.replace('\n', '\\')}`).join('')
    })
    yield* process.print(entries.join(''))
  } else if (isLink) {
    const entries = links.map(({ brief, link }) => {
      if (isBrief)
        return `${brief}${/link\/\S+ (\S+)/.exec(link)?.[1]} ${/<.*>/.exec(link)?.[0]} \n`
      return isOneLine ? link.replace('\n', '\\') : link
    })
    yield* process.print(entries.join(''))
  } else if (/^r(o(u(t(e)?)?)?)?$/.test(object)) {
    const destination = rest[0] === 'get' ? rest[1] : undefined
    if (family === '-6' || destination?.includes(':')) {
      yield* printIpv6Routes(process, destination)
      return 0
    }
    const table = `default via ${gateway} dev ${device} \n${net}/24 dev ${device} scope link  src ${address} \n`
    if (!destination) return yield* printRoutes(process, table)
    yield* process.print(`${destination} via ${gateway} dev ${device}  src ${address} \n`)
  } else if (/^n(e(i(g(h)?)?)?)?$/.test(object)) {
    yield* reportIgnoredOperands(process, rest.slice(1))
    yield* process.print(`${gateway} dev ${device} lladdr ${macAddressOf(gateway)} REACHABLE \n`)
  } else {
    yield* process.errors.write(
      object === ''
        ? 'Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }\n'
        : `Object "${object}" is unknown, try "ip help".\n`,
    )
    if (object !== '') yield* reportGap(process, unknownGap('program', `ip ${object}`))
    return object === '' ? 255 : 1
  }
  return 0
}

export function* ifconfig(process: Process): Task<number> {
  const { address, address6, device: own = defaultDevice } = process.computer.network
  const inet6Lines = address6
    ? [
        `          inet6 addr: ${address6}/64 Scope:Global\n`,
        `          inet6 addr: ${linkLocalOf(address)}/64 Scope:Link\n`,
      ].join('')
    : ''
  const [device, ...settings] = process.args.slice(1).filter((arg) => !arg.startsWith('-'))
  yield* reportUnsimulated(process, settings.slice(0, 1), 'setting')
  yield* reportUnsimulated(
    process,
    process.args.filter((arg) => /^-(?!a$)/.test(arg)),
  )
  const counters = `          RX packets:98 errors:0 dropped:0 overruns:0 frame:0
          TX packets:71 errors:0 dropped:0 overruns:0 carrier:0
          collisions:0 txqueuelen:1000 
          RX bytes:12068 (11.7 KiB)  TX bytes:6120 (5.9 KiB)

`
  const links: { readonly [name: string]: string } = {
    [own]: `${own.padEnd(9)} Link encap:Ethernet  HWaddr ${macAddressOf(address).toUpperCase()}  
          inet addr:${address}  Bcast:${subnetOf(address).last}  Mask:255.255.255.0
${inet6Lines}          UP BROADCAST RUNNING MULTICAST  MTU:1500  Metric:1
${counters}`,
    lo: `lo        Link encap:Local Loopback  
          inet addr:127.0.0.1  Mask:255.0.0.0
          inet6 addr: ::1/128 Scope:Host
          UP LOOPBACK RUNNING  MTU:65536  Metric:1
${counters}`,
  }
  if (device !== undefined && !links[device]) {
    yield* process.errors.write(
      `ifconfig: ${device}: error fetching interface information: Device not found\n`,
    )
    return 1
  }
  yield* process.print(
    device === undefined ? Object.values(links).join('') : (links[device] as string),
  )
  return 0
}

export function* route(process: Process): Task<number> {
  yield* reportIgnoredOperands(
    process,
    process.args.slice(1).filter((arg) => !/^-[nre4]+$/.test(arg)),
  )
  const { address, device = defaultDevice } = process.computer.network
  const { gateway, net } = subnetOf(address)
  const row = (to: string, via: string, mask: string, flags: string) =>
    `${to.padEnd(16)}${via.padEnd(16)}${mask.padEnd(16)}${flags.padEnd(6)}0      0        0 ${device}\n`
  yield* process.print(
    'Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n' +
      row('0.0.0.0', gateway, '0.0.0.0', 'UG') +
      row(net, '0.0.0.0', '255.255.255.0', 'U'),
  )
  return 0
}

export function* arp(process: Process): Task<number> {
  yield* reportIgnoredOperands(
    process,
    process.args.slice(1).filter((arg) => !/^-[an]+$/.test(arg)),
  )
  const { address, device = defaultDevice } = process.computer.network
  const { gateway } = subnetOf(address)
  yield* process.print(`? (${gateway}) at ${macAddressOf(gateway)} [ether]  on ${device}\n`)
  return 0
}
