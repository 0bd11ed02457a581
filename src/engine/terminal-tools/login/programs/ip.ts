import { addressAt, parseRange } from '../../../api/networking/address-range'
import { ipvsRules, type KernelNetwork, kernelNetwork } from '../../../node/network/kernel'
import { programs } from '../../../node/runtime/programs'
import type { ProcessEnv } from '../../../sim/process'
import { formatIpv4, parseCidr } from '../../../std/ipv4'
import { defaultDevice } from '../../../userland/net/network'
import type { Program } from '../../../userland/shell/process'
import { printRoutes, reportIpOptions } from '../../../userland/shell/programs/network/links'

/** The number of addresses in a node's pod CIDR, assuming the default mask size of /24. */
const nodeCidrSize = 256
const routePattern = /^r(o(u(te?)?)?)?$/
const addressPattern = /^a(d(d(r(e(ss?)?)?)?)?)?$/
const linkPattern = /^l(i(nk?)?)?$/
const ipvsDevice = 'kube-ipvs0'

/**
 * Creates iproute2's `ip` program for a machine. It extends the standard `ip` with routes to the
 * pods of all nodes and, in IPVS mode, with the Service addresses on `kube-ipvs0`.
 */
export function ip(env: ProcessEnv, { podRange, gateway, ipv6 }: RouteOptions): Program {
  return function* (process) {
    const { device = defaultDevice } = process.computer.network
    const [object = '', verb = 'show', destination = ''] = process.args
      .slice(1)
      .filter((word) => !word.startsWith('-'))
    if (addressPattern.test(object) || linkPattern.test(object)) {
      const requestedDevice = process.args
        .slice(2)
        .find((word) => ['lo', device, ipvsDevice].includes(word))
      const rules = ipvsRules(kernelNetwork(env.host))
      if (requestedDevice === ipvsDevice && !rules) {
        yield* process.errors.write(`Device "${ipvsDevice}" does not exist.\n`)
        return 1
      }
      const code = requestedDevice === ipvsDevice ? 0 : yield* (programs.ip as Program)(process)
      if (!rules || code !== 0 || (requestedDevice !== undefined && requestedDevice !== ipvsDevice))
        return code
      const addresses = addressPattern.test(object) ? rules.addresses(env.self.ip) : []
      const isBrief = process.args.some((word) => /^-br(ief)?$/.test(word))
      yield* process.print(isBrief ? briefText(addresses) : deviceText(addresses))
      return 0
    }
    if (!routePattern.test(object) || !/^(s|sh|show|ls|list|get)$/.test(verb)) {
      return yield* (programs.ip as Program)(process)
    }
    yield* reportIpOptions(process)
    const ownIp = env.self.ip
    const routes = routesOn(kernelNetwork(env.host), ownIp)
    if (ipv6 && (process.args.includes('-6') || destination.includes(':'))) {
      const link = { ...ipv6, device }
      if (verb !== 'get') return yield* printRoutes(process, formatIpv6Routes(routes, link, ownIp))
      yield* process.print(formatIpv6RouteGet(routes, link, ownIp, destination))
      return 0
    }
    const localSubnet = `${ownIp.split('.').slice(0, 2).join('.')}.0.0/16`
    if (verb === 'get') {
      const machine = routes.machineOf(destination)
      const isPod = machine !== undefined
      const isOnLink = !isPod && destination.startsWith(localSubnet.replace('0.0/16', ''))
      const nextHop =
        machine === ownIp
          ? 'dev cni0'
          : isOnLink
            ? `dev ${device}`
            : `via ${machine ?? gateway} dev ${device}`
      yield* process.print(`${destination} ${nextHop} src ${ownIp} uid 0 \n    cache \n`)
      return 0
    }
    const lines = [`default via ${gateway} dev ${device} proto static \n`]
    const { first, size } = parseCidr(podRange) ?? { first: 0, size: 0 }
    for (let at = first; at < first + size; at += nodeCidrSize) {
      const machine = routes.machineOf(formatIpv4(at + 1))
      const range = `${formatIpv4(at)}/24`
      if (machine === ownIp) {
        const bridge = formatIpv4(at + 1)
        lines.push(`${range} dev cni0 proto kernel scope link src ${bridge} \n`)
      } else if (machine !== undefined) lines.push(`${range} via ${machine} dev ${device} \n`)
    }
    lines.push(`${localSubnet} dev ${device} proto kernel scope link src ${ownIp} \n`)
    return yield* printRoutes(process, lines.join(''))
  }
}

type Routes = Pick<KernelNetwork['routes'], 'machineOf'>

/** With a cloud's routes, a node knows only its own pods, and sends other packets to its gateway. */
function routesOn({ routes }: KernelNetwork, ownIp: string): Routes {
  if (!routes.cloud) return routes
  return { machineOf: (address) => (routes.machineOf(address) === ownIp ? ownIp : undefined) }
}
type Ipv6Device = MachineIpv6Config & { readonly device: string }
const metric = 'metric 1024 pref medium'

/** Formats the output of `ip -6 route get`. */
function formatIpv6RouteGet(
  routes: Routes,
  { addressOf, device }: Ipv6Device,
  ownIp: string,
  destination: string,
): string {
  const machine = routes.machineOf(destination)
  const nodeIp = addressOf(ownIp)
  const via = machine && addressOf(machine)
  const nextHop = via === nodeIp ? 'dev cni0' : via ? `via ${via} dev ${device}` : `dev ${device}`
  return `${destination} from :: ${nextHop} src ${nodeIp} ${metric}\n`
}

/** Formats the output of `ip -6 route`. Each node has a /64 of the cluster's pod CIDR. */
function formatIpv6Routes(
  routes: Routes,
  { addressOf, podRange, device }: Ipv6Device,
  ownIp: string,
): string {
  const podCidr = parseRange(podRange)
  const count = Number(podCidr?.size ?? 0) / 2 ** 64
  const lines: string[] = []
  for (let i = 0; podCidr && i < count; i++) {
    const range = addressAt(podCidr, i * 2 ** 64)
    const machine = routes.machineOf(range)
    if (machine === undefined) continue
    const nextHop =
      machine === ownIp ? 'dev cni0 proto kernel' : `via ${addressOf(machine)} dev ${device}`
    lines.push(`${range}/64 ${nextHop} ${metric}\n`)
  }
  const localSubnet = addressOf(ownIp).replace(/[\da-f]+$/, '')
  return `${lines.join('')}${localSubnet}/64 dev ${device} proto kernel metric 256 pref medium\n`
}

const briefText = (addresses: readonly string[]): string =>
  `${ipvsDevice.padEnd(16)} DOWN           ${addresses.map((ip) => `${ip}/${ip.includes(':') ? 128 : 32} `).join('')}\n`

function deviceText(addresses: readonly string[]): string {
  const lines = addresses.map(
    (ip) =>
      `    inet${ip.includes(':') ? `6 ${ip}/128` : ` ${ip}/32`} scope global ${ipvsDevice}\n       valid_lft forever preferred_lft forever\n`,
  )
  return `3: ${ipvsDevice}: <BROADCAST,NOARP> mtu 1500 qdisc noop state DOWN group default \n    link/ether 2e:5a:1c:90:7b:04 brd ff:ff:ff:ff:ff:ff\n${lines.join('')}`
}

/** The IPv6 configuration of a machine in a dual-stack cluster. */
export interface MachineIpv6Config {
  /** The cluster's IPv6 pod CIDR, such as `fd00:10:244::/56`. */
  readonly podRange: string
  /** Returns the IPv6 address of the machine that has the given IPv4 address. */
  readonly addressOf: (ip: string) => string
}

interface RouteOptions {
  readonly ipv6?: MachineIpv6Config
  readonly podRange: string
  readonly gateway: string
}
