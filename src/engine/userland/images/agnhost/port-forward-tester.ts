import { Future, type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import type { Process } from '../../shell/process'
import { Server } from '../servers/server'

const lingerMillis = 500

/**
 * `agnhost port-forward-tester`: accepts one connection, checks the client's data, sends the
 * configured chunks and exits.
 */
export function* portForwardTester(process: Process): Task<number> {
  const { computer, variables } = process
  const server = new Server(process)
  const clientData = new Future<string>()
  const reply = new Future<string>()
  const port = Number(variables.get('BIND_PORT') ?? '')
  const onMessage = ({ text }: { readonly text: string }) => {
    if (clientData.done) return ''
    clientData.resolve(textOf(text))
    return reply
  }
  if (!server.listen(port, { name: 'port-forward-tester', onMessage })) {
    const address = `127.0.0.1:${port}`
    yield* process.print(`Error listening: listen tcp ${address}: bind: address already in use\n`)
    return 1
  }
  const finish = function* (text: string, code: number): Task<number> {
    yield* process.print(text)
    if (!reply.done) reply.resolve('')
    server.close()
    return code
  }
  const received = yield* wait(clientData)
  yield* process.print('Accepted client connection\n')
  const expected = variables.get('EXPECTED_CLIENT_DATA') ?? ''
  if (expected !== '') {
    const [expectedLength, receivedLength] = [
      expected.length,
      Math.min(received.length, expected.length),
    ]
    if (receivedLength < expectedLength) {
      const text = `Expected to read ${expectedLength} bytes from client, but got ${receivedLength} instead. err=<nil>\n`
      return yield* finish(text, 2)
    }
    const read = received.slice(0, expectedLength)
    if (read !== expected) {
      const [a, b] = [JSON.stringify(expected), JSON.stringify(read)]
      return yield* finish(`Expect to read ${a}, but got ${b}. err=<nil>\n`, 3)
    }
    yield* process.print('Received expected client data\n')
  }
  const numbers: number[] = []
  for (const name of ['CHUNKS', 'CHUNK_SIZE', 'CHUNK_INTERVAL']) {
    const text = variables.get(name) ?? ''
    if (!/^[+-]?\d+$/.test(text)) {
      const quotedValue = JSON.stringify(text)
      const reason = `strconv.Atoi: parsing ${quotedValue}: invalid syntax`
      return yield* finish(`Error parsing ${name} ${quotedValue}: ${reason}\n`, 1)
    }
    numbers.push(Number(text))
  }
  const [chunks = 0, size = 0, interval = 0] = numbers
  yield* wait(computer.sleep(millis(interval * Math.max(0, chunks - 1))))
  reply.resolve('x'.repeat(chunks * size))
  yield* process.print('Shutting down connection\n')
  yield* wait(computer.sleep(millis(lingerMillis)))
  return yield* finish('Done\n', 0)
}
