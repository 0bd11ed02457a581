// `telnet` and `traceroute`.
import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { networkErrorMessages } from '../../../net/network'
import { parseKnownOptions, parseOptions } from '../../options'
import type { Process } from '../../process'
import { findAddress, resolveAddress } from './addresses'
import { relayConnection } from './relay'

/** Roughly how long Linux retries a TCP SYN before `connect` times out. */
const tcpConnectTimeout = seconds(130)

const telnetRules = {
  short: '468EKLab:cde:l:n:r',
  ignored: '6 E L a b d e l n r',
  redundant: '4 8 K c',
  operandsMax: 2,
  usage: '[-a] [-l USER] HOST [PORT]',
}

export function* telnet(process: Process): Task<number> {
  const options = yield* parseOptions(process, telnetRules)
  if (typeof options === 'number') return options
  const [host, service = '23'] = options.operands
  const isGnu = process.style === 'gnu'
  if (host === undefined) {
    yield* process.errors.write(
      'Usage: telnet [-a] [-l USER] HOST [PORT]\n\nConnect to telnet server\n',
    )
    return 1
  }
  const port = Number(service)
  const { address, reason: resolveError } = yield* findAddress(process, host)
  if (address === undefined) {
    yield* process.reportError(
      isGnu ? `could not resolve ${host}/${service}: ${resolveError}` : `bad address '${host}'`,
    )
    return 1
  }
  if (isGnu) yield* process.print(`Trying ${address}...\n`)
  const outcome = yield* wait(process.computer.network.connect(address, port, tcpConnectTimeout))
  if (!outcome.ok) {
    const reason = networkErrorMessages[outcome.fault]
    yield* process.reportError(
      isGnu
        ? `Unable to connect to remote host: ${reason}`
        : `can't connect to remote host (${address}): ${reason}`,
    )
    return 1
  }
  yield* process.print(
    isGnu ? `Connected to ${host}.\nEscape character is '^]'.\n` : `Connected to ${host}\n`,
  )
  yield* relayConnection(process, address, port, 'text')
  if (!isGnu) return 0
  yield* process.print('Connection closed by foreign host.\n')
  return 1
}

export function* traceroute(process: Process): Task<number> {
  const options = yield* parseKnownOptions(process, {
    short: 'Im:np:q:Tw:',
    ignored: 'm p q T w',
    redundant: 'I n',
  })
  if (typeof options === 'number') return options
  const [host] = options.operands
  const size = process.style === 'gnu' ? 60 : 46
  if (host === undefined) {
    yield* process.errors.write('Usage: traceroute [OPTIONS] HOST [BYTES]\n')
    return 1
  }
  const address = yield* resolveAddress(process, host)
  if (address === undefined) {
    yield* process.reportError(`bad address '${host}'`)
    return 1
  }
  yield* process.print(`traceroute to ${host} (${address}), 30 hops max, ${size} byte packets\n`)
  const { network } = process.computer
  const gateway = network.address.replace(/\d+$/, '1')
  const isOnSubnet = address.replace(/\d+$/, '') === network.address.replace(/\d+$/, '')
  const outcome = yield* wait(network.connect(address, 1, seconds(5)))
  const isReachable = outcome.ok || outcome.fault === 'refused'
  const hops = [...(isOnSubnet ? [] : [gateway]), ...(isReachable ? [address] : [])]
  for (const [i, hop] of hops.entries()) {
    yield* process.print(
      ` ${i + 1}  ${hop} (${hop})  0.0${i + 1}2 ms  0.0${i + 1}1 ms  0.0${i + 1}0 ms\n`,
    )
  }
  if (!isReachable) {
    for (let hop = hops.length + 1; hop <= 30; hop++) {
      yield* wait(process.computer.sleep(seconds(15)))
      yield* process.print(`${String(hop).padStart(2)}  *  *  *\n`)
    }
  }
  return 0
}
