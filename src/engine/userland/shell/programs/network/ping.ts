// `ping`, in the variants of busybox and iputils.
import { Future, firstOf, type Task, wait } from '../../../../sim/task'
import { millis, seconds } from '../../../../sim/time'
import { parseOptions } from '../../options'
import type { Process } from '../../process'
import { findAddress } from './addresses'

const rules = {
  short: '46c:s:t:w:W:i:I:p:qnA',
  gnu: { short: 'abBdDfhLOrRUvVl:M:m:Q:S:T:F:' },
  usageExitCodes: { gnu: 2 },
  ignored: 't I p A a b B d D f h L O r R U v V l M m Q S T F',
  redundant: 'n',
  operandsMax: 1,
  usage: '[OPTIONS] HOST\n\nSend ICMP ECHO_REQUESTs to HOST',
}

/**
 * An ICMP echo is simulated as a connection to this port, on which nothing listens: a refusal
 * proves that the host is reachable. The port number also distinguishes an echo from a real
 * connection.
 */
const echoPort = 0
const initialTtl = 64

export function* ping(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  const [name] = options.operands
  if (name === undefined) {
    yield* process.reportError(isGnu ? 'usage error: Destination address required' : 'missing host')
    return 1
  }
  const { computer } = process
  const isIpv6 = options.has('6') || process.args[0]?.endsWith('ping6')
  const family = isIpv6 ? 6 : options.has('4') ? 4 : undefined
  const { address, reason } = yield* findAddress(process, name, undefined, family)
  if (address === undefined) {
    yield* process.reportError(isGnu ? `${name}: ${reason}` : `bad address '${name}'`)
    return isGnu ? 2 : 1
  }
  const size = Number(options.value('s') ?? 56)
  yield* process.print(
    isGnu
      ? `PING ${name} (${address}) ${formatPacketSize(address, size)}\n`
      : `PING ${name} (${address}): ${size} data bytes\n`,
  )
  const count = Number(options.value('c') ?? Number.POSITIVE_INFINITY)
  const interval = seconds(Math.max(0.002, Number(options.value('i') ?? 1)))
  const deadline = options.value('w')
    ? seconds(Number(options.value('w')))
    : Number.POSITIVE_INFINITY
  const timeout = seconds(Number(options.value('W') ?? 10))
  const ttl = initialTtl - (computer.network.routersTo?.(address) ?? 0)
  const interrupted = new Future<void>()
  process.handle('INT', () => interrupted.resolve())
  const startTime = computer.now()
  const roundTripTimes: number[] = []
  let sent = 0
  while (sent < count && !interrupted.done && computer.now() - startTime < deadline) {
    const sequence = sent++
    const sentAt = computer.now()
    const timeLeft = Math.min(timeout, deadline - (sentAt - startTime))
    const outcome = yield* wait(computer.network.connect(address, echoPort, timeLeft))
    const isReachable = outcome.ok || outcome.fault === 'refused' || outcome.fault === 'reset'
    if (isReachable) {
      const roundTripMillis = Math.max(
        0.04,
        (computer.now() - sentAt) / 1_000 / 2 + computer.random(30) / 1_000,
      )
      roundTripTimes.push(roundTripMillis)
      if (!options.has('q'))
        yield* process.print(
          formatReply(isGnu, { name, address, size, ttl, number: sequence, roundTripMillis }),
        )
    }
    if (sent === count && isReachable) break
    const delay = Math.max(0, interval - (computer.now() - sentAt))
    yield* wait(firstOf(computer.sleep(delay), interrupted))
  }
  yield* process.print(
    formatStatistics(isGnu, name, { sent, roundTripTimes, elapsed: computer.now() - startTime }),
  )
  return roundTripTimes.length > 0 ? 0 : 1
}

const formatPacketSize = (address: string, size: number) =>
  address.includes(':') ? `${size} data bytes` : `${size}(${size + 28}) bytes of data.`

interface EchoReply {
  readonly name: string
  readonly address: string
  readonly size: number
  readonly ttl: number
  readonly number: number
  readonly roundTripMillis: number
}

function formatReply(
  isGnu: boolean,
  { name, address, size, ttl, number: sequence, roundTripMillis }: EchoReply,
): string {
  const time = roundTripMillis.toFixed(3)
  if (!isGnu)
    return `${size + 8} bytes from ${address}: seq=${sequence} ttl=${ttl} time=${time} ms\n`
  const from = name === address ? address : `${name} (${address})`
  return `${size + 8} bytes from ${from}: icmp_seq=${sequence + 1} ttl=${ttl} time=${time} ms\n`
}

function formatStatistics(
  isGnu: boolean,
  name: string,
  {
    sent,
    roundTripTimes,
    elapsed,
  }: { sent: number; roundTripTimes: readonly number[]; elapsed: number },
): string {
  const lossPercent = sent === 0 ? 0 : Math.floor(((sent - roundTripTimes.length) * 100) / sent)
  const head = `\n--- ${name} ping statistics ---\n${sent} packets transmitted, `
  const counts = isGnu
    ? `${roundTripTimes.length} received, ${lossPercent}% packet loss, time ${Math.round(elapsed / millis(1))}ms\n`
    : `${roundTripTimes.length} packets received, ${lossPercent}% packet loss\n`
  if (roundTripTimes.length === 0) return `${head}${counts}${isGnu ? '\n' : ''}`
  const mean = roundTripTimes.reduce((sum, time) => sum + time, 0) / roundTripTimes.length
  const [min, max] = [Math.min(...roundTripTimes), Math.max(...roundTripTimes)]
  const minAvgMax = [min, mean, max].map((time) => time.toFixed(3)).join('/')
  if (!isGnu) return `${head}${counts}round-trip min/avg/max = ${minAvgMax} ms\n`
  const deviation = Math.sqrt(
    roundTripTimes.reduce((sum, time) => sum + (time - mean) ** 2, 0) / roundTripTimes.length,
  )
  return `${head}${counts}rtt min/avg/max/mdev = ${minAvgMax}/${deviation.toFixed(3)} ms\n`
}
