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
  usage: '[OPTIONS] HOST\n\nSend ICMP ECHO_REQUESTs to HOST',
}

/**
 * An ICMP echo is simulated as a connection to this port, on which nothing listens: a refusal
 * proves that the host is reachable. The port number also distinguishes an echo from a real
 * connection.
 */
const echoPort = 0

export function* ping(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const isGnu = process.style === 'gnu'
  const [name] = options.operands
  if (name === undefined) {
    yield* process.reportError(isGnu ? 'usage error: Destination address required' : 'missing host')
    return isGnu ? 1 : 1
  }
  const { computer } = process
  const isSix = options.has('6') || process.args[0]?.endsWith('ping6')
  const family = isSix ? 6 : options.has('4') ? 4 : undefined
  const { address, reason } = yield* findAddress(process, name, undefined, family)
  if (address === undefined) {
    yield* process.reportError(isGnu ? `${name}: ${reason}` : `bad address '${name}'`)
    return isGnu ? 2 : 1
  }
  const size = Number(options.value('s') ?? 56)
  yield* process.print(
    isGnu
      ? `PING ${name} (${address}) ${sizeText(address, size)}\n`
      : `PING ${name} (${address}): ${size} data bytes\n`,
  )
  const count = Number(options.value('c') ?? Number.POSITIVE_INFINITY)
  const pause = seconds(Math.max(0.002, Number(options.value('i') ?? 1)))
  const deadline = options.value('w')
    ? seconds(Number(options.value('w')))
    : Number.POSITIVE_INFINITY
  const patience = seconds(Number(options.value('W') ?? 10))
  const stopped = new Future<void>()
  process.handle('INT', () => stopped.resolve())
  const began = computer.now()
  const times: number[] = []
  let sent = 0
  while (sent < count && !stopped.done && computer.now() - began < deadline) {
    const number = sent++
    const at = computer.now()
    const left = Math.min(patience, deadline - (at - began))
    const outcome = yield* wait(computer.network.connect(address, echoPort, left))
    const isThere = outcome.ok || outcome.fault === 'refused' || outcome.fault === 'reset'
    if (isThere) {
      const took = Math.max(0.04, (computer.now() - at) / 1_000 / 2 + computer.random(30) / 1_000)
      times.push(took)
      if (!options.has('q'))
        yield* process.print(answerLine(isGnu, { name, address, size, number, took }))
    }
    if (sent === count && isThere) break
    const rest = Math.max(0, pause - (computer.now() - at))
    yield* wait(firstOf(computer.sleep(rest), stopped))
  }
  yield* process.print(summary(isGnu, name, { sent, times, took: computer.now() - began }))
  return times.length > 0 ? 0 : 1
}

const sizeText = (address: string, size: number) =>
  address.includes(':') ? `${size} data bytes` : `${size}(${size + 28}) bytes of data.`

interface Echo {
  readonly name: string
  readonly address: string
  readonly size: number
  readonly number: number
  readonly took: number
}

function answerLine(isGnu: boolean, { name, address, size, number, took }: Echo): string {
  const time = took.toFixed(3)
  if (!isGnu) return `${size + 8} bytes from ${address}: seq=${number} ttl=64 time=${time} ms\n`
  const from = name === address ? address : `${name} (${address})`
  return `${size + 8} bytes from ${from}: icmp_seq=${number + 1} ttl=64 time=${time} ms\n`
}

function summary(
  isGnu: boolean,
  name: string,
  { sent, times, took }: { sent: number; times: readonly number[]; took: number },
): string {
  const lost = sent === 0 ? 0 : Math.floor(((sent - times.length) * 100) / sent)
  const head = `\n--- ${name} ping statistics ---\n${sent} packets transmitted, `
  const counts = isGnu
    ? `${times.length} received, ${lost}% packet loss, time ${Math.round(took / millis(1))}ms\n`
    : `${times.length} packets received, ${lost}% packet loss\n`
  if (times.length === 0) return `${head}${counts}${isGnu ? '\n' : ''}`
  const mean = times.reduce((sum, time) => sum + time, 0) / times.length
  const [least, most] = [Math.min(...times), Math.max(...times)]
  const three = [least, mean, most].map((time) => time.toFixed(3)).join('/')
  if (!isGnu) return `${head}${counts}round-trip min/avg/max = ${three} ms\n`
  const spread = Math.sqrt(times.reduce((sum, time) => sum + (time - mean) ** 2, 0) / times.length)
  return `${head}${counts}rtt min/avg/max/mdev = ${three}/${spread.toFixed(3)} ms\n`
}
