import { addressAt, parseRange } from '../../../api/machinery/address-range'
import { formatIpv4, parseCidr } from '../../../api/machinery/ipv4'
import { ipvsRules, type KernelNetwork, kernelNetwork } from '../../../node/network/kernel'
import { programs } from '../../../node/runtime/programs'
import type { ProcessEnv } from '../../../sim/process'
import type { Program } from '../../../userland/shell/process'

/** The number of addresses in a node's pod CIDR, assuming the default mask size of /24. */
const nodeRange = 256
const isRoute = /^r(o(u(te?)?)?)?$/
const isAddress = /^a(d(d(r(e(ss?)?)?)?)?)?$/
const isLink = /^l(i(nk?)?)?$/
const device = 'kube-ipvs0'

/**
 * Creates iproute2's `ip` program for a machine. It extends the standard `ip` with routes to the
 * pods of all nodes and, in IPVS mode, with the Service addresses on `kube-ipvs0`.
 */
export function ip(env: ProcessEnv, { podRange, gateway, ipv6 }: RouteOptions): Program {
  return function* (process) {
    const [object = '', verb = 'show', to = ''] = process.args
      .slice(1)
      .filter((word) => !word.startsWith('-'))
    if (isAddress.test(object) || isLink.test(object)) {
      const wanted = process.args.slice(2).find((word) => /^(lo|eth0|kube-ipvs0)$/.test(word))
      const rules = ipvsRules(kernelNetwork(env.host))
      if (wanted === device && !rules) {
        yield* process.errors.write(`Device "${device}" does not exist.\n`)
        return 1
      }
      const code = wanted === device ? 0 : yield* (programs.ip as Program)(process)
      if (!rules || code !== 0 || (wanted !== undefined && wanted !== device)) return code
      const addresses = isAddress.test(object) ? rules.addresses(env.self.ip) : []
      const isBrief = process.args.some((word) => /^-br(ief)?$/.test(word))
      yield* process.print(isBrief ? briefText(addresses) : deviceText(addresses))
      return 0
    }
    if (!isRoute.test(object) || !/^(show|list|get)$/.test(verb)) {
      return yield* (programs.ip as Program)(process)
    }
    const { routes } = kernelNetwork(env.host)
    const own = env.self.ip
    if (ipv6 && (process.args.includes('-6') || to.includes(':'))) {
      yield* process.print(
        verb === 'get' ? way6(routes, ipv6, own, to) : routes6(routes, ipv6, own),
      )
      return 0
    }
    const near = `${own.split('.').slice(0, 2).join('.')}.0.0/16`
    if (verb === 'get') {
      const machine = routes.machineOf(to)
      const isPod = machine !== undefined
      const isNear = !isPod && to.startsWith(near.replace('0.0/16', ''))
      const way =
        machine === own ? 'dev cni0' : isNear ? 'dev eth0' : `via ${machine ?? gateway} dev eth0`
      yield* process.print(`${to} ${way} src ${own} uid 0 \n    cache \n`)
      return 0
    }
    const lines = [`default via ${gateway} dev eth0 proto static \n`]
    const { first, size } = parseCidr(podRange) ?? { first: 0, size: 0 }
    for (let at = first; at < first + size; at += nodeRange) {
      const machine = routes.machineOf(formatIpv4(at + 1))
      const range = `${formatIpv4(at)}/24`
      if (machine === own) {
        const bridge = formatIpv4(at + 1)
        lines.push(`${range} dev cni0 proto kernel scope link src ${bridge} \n`)
      } else if (machine !== undefined) lines.push(`${range} via ${machine} dev eth0 \n`)
    }
    lines.push(`${near} dev eth0 proto kernel scope link src ${own} \n`)
    yield* process.print(lines.join(''))
    return 0
  }
}

type Routes = KernelNetwork['routes']
const metric = 'metric 1024 pref medium'

/** Formats the output of `ip -6 route get`. */
function way6(routes: Routes, { addressOf }: Ipv6Site, own: string, to: string): string {
  const machine = routes.machineOf(to)
  const nodeIp = addressOf(own)
  const by = machine && addressOf(machine)
  const way = by === nodeIp ? 'dev cni0' : by ? `via ${by} dev eth0` : 'dev eth0'
  return `${to} from :: ${way} src ${nodeIp} ${metric}\n`
}

/** Formats the output of `ip -6 route`. Each node has a /64 of the cluster's pod CIDR. */
function routes6(routes: Routes, { addressOf, podRange }: Ipv6Site, own: string): string {
  const whole = parseRange(podRange)
  const count = Number(whole?.size ?? 0) / 2 ** 64
  const lines: string[] = []
  for (let i = 0; whole && i < count; i++) {
    const range = addressAt(whole, i * 2 ** 64)
    const machine = routes.machineOf(range)
    if (machine === undefined) continue
    const way = machine === own ? 'dev cni0 proto kernel' : `via ${addressOf(machine)} dev eth0`
    lines.push(`${range}/64 ${way} ${metric}\n`)
  }
  const near = addressOf(own).replace(/[\da-f]+$/, '')
  return `${lines.join('')}${near}/64 dev eth0 proto kernel metric 256 pref medium\n`
}

const briefText = (addresses: readonly string[]): string =>
  `${device.padEnd(16)} DOWN           ${addresses.map((ip) => `${ip}/${ip.includes(':') ? 128 : 32} `).join('')}\n`

function deviceText(addresses: readonly string[]): string {
  const lines = addresses.map(
    (ip) =>
      `    inet${ip.includes(':') ? `6 ${ip}/128` : ` ${ip}/32`} scope global ${device}\n       valid_lft forever preferred_lft forever\n`,
  )
  return `3: ${device}: <BROADCAST,NOARP> mtu 1500 qdisc noop state DOWN group default \n    link/ether 2e:5a:1c:90:7b:04 brd ff:ff:ff:ff:ff:ff\n${lines.join('')}`
}

/** The IPv6 configuration of a machine in a dual-stack cluster. */
export interface Ipv6Site {
  /** The cluster's IPv6 pod CIDR, such as `fd00:10:244::/56`. */
  readonly podRange: string
  /** Returns the IPv6 address of the machine that has the given IPv4 address. */
  readonly addressOf: (ip: string) => string
}

interface RouteOptions {
  readonly ipv6?: Ipv6Site
  readonly podRange: string
  readonly gateway: string
}
