// `nc`, in the variants of busybox and OpenBSD netcat.
import { Channel, Future, type Task, wait } from '../../../../sim/task'
import { millis, seconds } from '../../../../sim/time'
import type { Bytes } from '../../../../std/bytes'
import { portMax } from '../../../../std/ports'
import { boundAddress, isLoopbackList } from '../../../net/bind-address'
import type { HttpResponse } from '../../../net/network'
import { formatHttpRequest, parseHttpResponse } from '../../../net/raw-http'
import type { Options } from '../../getopt'
import { parseOptions, reportUnsimulated, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { readAll } from '../../streams'
import { findAddress, isAddress } from './addresses'
import { captureOutput } from './child'
import { connectErrorText } from './connect-errors'
import { relayConnection } from './relay'

const rules = {
  short: 'lkp:w:i:s:uvnzo:e:',
  gnu: { short: '46CDdFhNrStUZI:M:m:O:P:q:T:V:W:X:x:' },
  ignored: 'i o C D d F h r S t U Z I M m O P T V W X x',
  redundant: 'n N q',
  usage: `[OPTIONS] HOST PORT  - connect
nc [OPTIONS] -l -p PORT [HOST] [PORT]  - listen

	-e PROG	Run PROG after connect (must be last)
	-l	Listen mode, for inbound connects
	-lk	With -e, provides persistent server
	-p PORT	Local port
	-s ADDR	Local address
	-w SEC	Timeout for connects and final net reads
	-i SEC	Delay interval for lines sent
	-n	Don't do DNS resolution
	-u	UDP mode
	-b	Allow broadcasts
	-v	Verbose
	-o FILE	Hex dump traffic
	-z	Zero-I/O mode (scanning)`,
}

/** Roughly how long Linux retries a TCP SYN before `connect` times out. */
const tcpConnectTimeout = seconds(130)

export function* nc(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.has('l')) return yield* listen(process, options)
  if (options.has('s')) yield* reportUnsimulated(process, ['-s'])
  const [host, ports] = options.operands
  if (host === undefined || ports === undefined) {
    if (process.style !== 'gnu') return yield* reportUsageError(process, rules)
    yield* process.errors.write(
      'usage: nc [-46CDdFhklNnrStUuvZz] [-I length] [-i interval] [-M ttl]\n\t  [destination] [port]\n',
    )
    return 1
  }
  const [first = 0, last = first] = ports.split('-').map(Number)
  let code = 1
  for (let port = first; port <= Math.min(last, portMax); port++) {
    code = Math.min(code, yield* connect(process, options, host, port))
  }
  return code
}

function* connect(process: Process, options: Options, host: string, port: number): Task<number> {
  const { network } = process.computer
  const isGnu = process.style === 'gnu'
  const timeout = options.value('w') ? seconds(Number(options.value('w'))) : tcpConnectTimeout
  const { address, reason: resolveError } = yield* findAddress(
    process,
    host,
    timeout,
    options.has('6') ? 6 : options.has('4') ? 4 : undefined,
  )
  if (address === undefined) {
    yield* process.reportError(
      isGnu
        ? `getaddrinfo for host "${host}" port ${port}: ${resolveError}`
        : `bad address '${host}'`,
    )
    return 1
  }
  // UDP has no handshake, so connecting always succeeds.
  const outcome = options.has('u')
    ? { ok: true as const }
    : yield* wait(network.connect(address, port, timeout))
  const printsErrors = options.has('v') || !isGnu
  if (!outcome.ok) {
    const reason = connectErrorText(process, outcome.fault)
    const kind = `port ${port} (tcp)`
    const text = isGnu
      ? outcome.fault === 'timeout'
        ? `connect to ${host} ${kind} timed out: Operation now in progress`
        : `connect to ${host} ${kind} failed: ${reason}`
      : options.has('v') || options.has('z')
        ? `${host} (${address}:${port}): ${reason}`
        : `can't connect to remote host (${address}): ${reason}`
    if (printsErrors) yield* process.reportError(text)
    return 1
  }
  if (options.has('v')) {
    const displayHost = isAddress(host) ? host : `${host} (${address})`
    yield* process.errors.write(
      isGnu
        ? `Connection to ${displayHost} ${port} port [${options.has('u') ? 'udp' : 'tcp'}/*] succeeded!\n`
        : `${host} (${address}:${port}) open\n`,
    )
  }
  if (options.has('z')) return 0
  yield* relayConnection(process, address, port, options.has('u') ? 'udp' : 'text')
  return 0
}

/**
 * Implements `nc -l`: prints what a client sends, and responds with standard input. With `-e`, a
 * program gets the data and provides the response.
 */
function* listen(process: Process, options: Options): Task<number> {
  const { network } = process.computer
  const port = Number(options.value('p') ?? options.operands.at(-1))
  if (!(port > 0)) return yield* reportUsageError(process, rules)
  const incoming = new Channel<{ readonly bytes: Bytes; readonly reply: Future<Bytes> }>()
  const enqueue = (bytes: Bytes): Future<Bytes> => {
    const reply = new Future<Bytes>()
    incoming.send({ bytes, reply })
    return reply
  }
  const isUdp = options.has('u')
  // For busybox, the operands name the client that may connect.
  const host = options.value('s') ?? (process.style === 'gnu' ? options.operands[0] : undefined)
  const isLoopbackOnly = isLoopbackList(host)
  const isListening = network.listen(port, process.pid, {
    name: 'nc',
    isLoopbackOnly,
    protocol: isUdp ? 'udp' : 'tcp',
    http: (request) => {
      const response = new Future<HttpResponse>()
      enqueue(formatHttpRequest(request)).onDone((text) =>
        response.resolve(parseHttpResponse(text)),
      )
      return response
    },
    onMessage: ({ text }) => enqueue(text),
  })
  if (!isListening) {
    yield* process.reportError(
      process.style === 'gnu' ? 'Address already in use' : 'bind: Address in use',
    )
    return 1
  }
  if (options.has('v')) {
    yield* process.errors.write(
      process.style === 'gnu'
        ? `Listening on ${boundAddress(isLoopbackOnly)} ${port}\n`
        : `listening on ${isLoopbackOnly ? '127.0.0.1' : '[::]'}:${port} ...\n`,
    )
  }
  try {
    const program = options.value('e')
    let input: Bytes | undefined
    do {
      const { bytes, reply } = yield* wait(incoming.receive())
      if (program === undefined) {
        yield* process.write(bytes)
        input ??= process.terminal ? '' : yield* readAll(process.input)
        reply.resolve(input)
      } else reply.resolve(yield* captureOutput(process, [program, ...options.operands], bytes))
    } while (options.has('k'))
    // Wait for the response to be sent before the port closes.
    yield* wait(process.computer.sleep(millis(1)))
    return 0
  } finally {
    network.close(port, isUdp ? 'udp' : 'tcp')
  }
}
