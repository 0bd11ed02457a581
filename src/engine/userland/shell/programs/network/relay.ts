import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { formatHttpResponse, parseHttpRequest } from '../../../net/raw-http'
import type { Process } from '../../process'

const timeout = seconds(30)

/**
 * Sends standard input to a server and prints its responses, for `nc` and `telnet`. An HTTP request
 * is sent once it is complete; other input is sent line by line.
 */
export function* relayConnection(
  process: Process,
  address: string,
  port: number,
  protocol: 'text' | 'udp',
): Task<void> {
  const { network } = process.computer
  const session = `${process.pid}-${process.computer.random(1 << 30)}`
  let text = ''
  for (;;) {
    const chunk = yield* process.input.read()
    text += chunk
    const request = /^[A-Z]+ \S+ HTTP\//.test(text) ? parseHttpRequest(text) : undefined
    if (request) {
      const outcome = yield* wait(network.http(address, port, request, timeout))
      if (outcome.ok) yield* process.write(formatHttpResponse(outcome.value))
      return
    }
    const isRequest = /^[A-Z]+ \S+ HTTP\//.test(text)
    const lines: string[] = isRequest ? [] : (text.match(/[^\n]*\n/g) ?? [])
    if (!isRequest) text = text.slice(lines.join('').length)
    if (chunk === '' && text !== '') lines.push(text)
    for (const line of lines) {
      const outcome = yield* wait(
        network.sendMessage(address, port, { protocol, session, text: line }, timeout),
      )
      if (!outcome.ok) return
      yield* process.write(outcome.value)
      // Stop relaying after a 400 response with `Connection: close`, because the server has closed
      // the connection.
      if (/^HTTP\/1.1 400 .*\r\nConnection: close\r\n/s.test(outcome.value)) return
    }
    if (chunk === '') return
  }
}
