import { withPort } from '../../../api/networking/address-range'
import { ipvsRules, kernelNetwork } from '../../../node/network/kernel'
import { opensNodePorts } from '../../../node/network/proxy-settings'
import {
  expiryOf,
  type IpvsConnection,
  type IpvsTotals,
  loadsOf,
  serverAddress,
} from '../../../node/network/virtual-servers'
import type { ProcessEnv } from '../../../sim/process'
import { type Micros, seconds } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { reportGap, reportUnsimulated } from '../../../userland/shell/options'
import type { Program } from '../../../userland/shell/process'
import { servicePortsOf } from '../proxy/service-ports'
import { type VirtualService, virtualServices } from './virtual-services'

const version = 'v1.31 2019/12/24 (compiled with popt and IPVS v1.2.1)'
const title = 'IP Virtual Server version 1.2.1 (size=4096)\n'
const mutatingOptionPattern =
  /^(-[ADEaedCRSZ]|--(add|edit|delete)-(service|server)|--clear|--restore|--zero|--set)$/
const listingOptionPattern = /^(-[Llnc]+|--(list|numeric|connection|stats))$/
const usageExitCode = 2

/**
 * Creates the `ipvsadm` program, which can only list the IPVS table that kube-proxy maintains.
 * `nodeIps` holds the machine's address in each IP family.
 */
export function ipvsadm(env: ProcessEnv, nodeIps: readonly string[]): Program {
  return function* (process) {
    const args = process.args.slice(1)
    const shortOptions = args.filter((arg) => /^-\w+$/.test(arg)).join('')
    const has = (option: string, name: string) =>
      shortOptions.includes(option) || args.includes(name)
    if (has('v', '--version') || has('h', '--help')) {
      yield* process.print(`ipvsadm ${version}\n`)
      return 0
    }
    const change = args.find((arg) => mutatingOptionPattern.test(arg))
    if (change) {
      yield* reportGap(
        process,
        refusedGap(
          'option',
          `ipvsadm ${change}`,
          "Kubarium doesn't simulate changes; list the table with -L",
        ),
      )
      return usageExitCode
    }
    yield* reportUnsimulated(
      process,
      args.filter((arg) => arg.startsWith('-') && !listingOptionPattern.test(arg)),
    )
    const kernel = kernelNetwork(env.host)
    const now = env.clock.monotonic()
    const connections = kernel.servers.connections(now)
    if (has('c', '--connection')) {
      yield* process.print(connectionText(connections, now))
      return 0
    }
    const rules = ipvsRules(kernel)
    const services = nodeIps.flatMap((nodeIp) => {
      const ports = rules ? servicePortsOf(rules, kernel.topology, nodeIp) : []
      return virtualServices(ports, nodeIp, opensNodePorts(kernel.proxy, nodeIp))
    })
    if (args.includes('--stats')) {
      const totals = (service: VirtualService, server: string) => {
        const { ip, port, protocol } = service
        return kernel.servers.totals({
          protocol: protocol as IpvsConnection['protocol'],
          virtual: withPort(ip, port),
          server,
        })
      }
      yield* process.print(statisticsText(services, totals))
      return 0
    }
    const rows = services.map((service) => {
      const { protocol, ip, port, servers, affinitySeconds } = service
      const loads = loadsOf(
        connections.filter(
          (connection) =>
            connection.virtual === withPort(ip, port) && connection.protocol === protocol,
        ),
      )
      const flags = affinitySeconds > 0 ? ` persistent ${affinitySeconds}` : ''
      const head = `${protocol.toUpperCase().padEnd(4)} ${withPort(ip, port)} ${kernel.proxy.scheduler}${flags}\n`
      const serverLines = servers.map((server) => {
        const { active = 0, inactive = 0 } = loads.get(serverAddress(server)) ?? {}
        const counts = `${`${active}`.padEnd(10)} ${`${inactive}`.padEnd(10)}`
        return `  -> ${serverAddress(server).padEnd(28)} Masq    1      ${counts}\n`
      })
      return head + serverLines.join('')
    })
    yield* process.print(
      `${title}Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n${rows.join('')}`,
    )
    return 0
  }
}

/**
 * Formats the output of `ipvsadm --stats`. The simulation counts each request and each response as
 * one packet.
 */
function statisticsText(
  services: readonly VirtualService[],
  totalsOf: (service: VirtualService, server: string) => Readonly<IpvsTotals>,
): string {
  const columns = (counts: readonly (number | string)[]) =>
    counts.map((count) => ` ${`${count}`.padStart(8)}`).join('')
  const names = columns(['Conns', 'InPkts', 'OutPkts', 'InBytes', 'OutBytes'])
  const rows = services.map((service) => {
    const { protocol, ip, port, servers } = service
    const serverStats = servers.map((server) => {
      const text = serverAddress(server)
      const { connections, requests, responses, bytesIn, bytesOut } = totalsOf(service, text)
      return { text, counts: [connections, requests, responses, bytesIn, bytesOut] }
    })
    const sums = [0, 1, 2, 3, 4].map((index) =>
      serverStats.reduce((sum, { counts }) => sum + (counts[index] as number), 0),
    )
    const head = `${protocol.toUpperCase().padEnd(4)} ${withPort(ip, port).padEnd(28)}${columns(sums)}\n`
    const lines = serverStats.map(
      ({ text, counts }) => `  -> ${text.padEnd(28)}${columns(counts)}\n`,
    )
    return head + lines.join('')
  })
  return `${title}${'Prot LocalAddress:Port'.padEnd(33)}${names}\n  -> RemoteAddress:Port\n${rows.join('')}`
}

function connectionText(connections: readonly IpvsConnection[], now: Micros): string {
  const rows = connections.map((connection) => {
    const { protocol, client, virtual, server, closedAt } = connection
    const secondsLeft = Math.floor((expiryOf(connection) - now) / seconds(1))
    const expire = [Math.floor(secondsLeft / 60), secondsLeft % 60].map((part) =>
      `${part}`.padStart(2, '0'),
    )
    const state = protocol === 'udp' ? 'UDP' : closedAt === undefined ? 'ESTABLISHED' : 'TIME_WAIT'
    const [from, to] = [client.padEnd(18), virtual.padEnd(18)]
    const kind = protocol.toUpperCase().padEnd(3)
    return `${kind} ${expire.join(':')}  ${state.padEnd(11)} ${from} ${to} ${server}\n`
  })
  return `IPVS connection entries\npro expire state       source             virtual            destination\n${rows.join('')}`
}
