import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Status } from '#engine/api/generated/meta-v1'
import type { Connection, ConnectionFrame } from '#engine/client/connection'
import type { LabCommand } from '#engine/lab/commands/commands'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from './engine'

const pods = '/api/v1/namespaces/default/pods'
const containers = [{ name: 'web', image: 'nginx:1.27' }]
let session: Engine

beforeAll(async () => {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  session = new Engine({ spec, speed: 0, onFailure })
  await session.booted
  const body = { metadata: { name: 'web' }, spec: { containers } }
  const sent = session.transport.send({ method: 'POST', path: pods, body })
  await advance('30s')
  await sent
})

afterAll(() => session.close())

const advance = (by: string, ...first: readonly LabCommand[]) =>
  session.command([...first, { type: 'advance', by }])

interface Call extends Connection {
  readonly frames: readonly ConnectionFrame[]
  /** All bytes received on a channel. */
  text(channel: number): string
  end(): Partial<Status> & { readonly code?: number }
}

function call(path: string, command?: readonly string[], query: object = {}): Call {
  const frames: ConnectionFrame[] = []
  const options = { stdin: 'true', stdout: 'true', stderr: 'true', ...query }
  const request = { method: 'POST', path: `${pods}/${path}`, command, query: options } as const
  const connection = session.transport.connect(request, (frame) => frames.push(frame))
  return {
    send: (said) => connection.send(said),
    frames,
    text: (channel) =>
      frames
        .map((frame) => (frame.type === 'bytes' && frame.channel === channel ? frame.bytes : ''))
        .join(''),
    end() {
      const last = frames.at(-1)
      if (last?.type !== 'done') throw new Error(`still open: ${JSON.stringify(last)}`)
      return last.response.body as Status
    },
  }
}

it('runs a command and reports its exit status', async () => {
  const good = call('web/exec', ['hostname'])
  const bad = call('web/exec', ['sh', '-c', 'exit 3'])
  await advance('1s')
  expect(good.frames[0]).toEqual({ type: 'open' })
  expect([good.text(1), good.end().status]).toEqual(['web\n', 'Success'])
  expect(bad.end()).toMatchObject({
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: '3' }] },
  })
})

it('keeps the files that a command wrote, and ends a command whose client hung up', async () => {
  const body = { metadata: { name: 'new' }, spec: { containers } }
  const sent = session.transport.send({ method: 'POST', path: pods, body })
  await advance('4s')
  await sent
  const endless = call('new/exec', ['yes'])
  call('new/exec', ['sh', '-c', 'echo here > /tmp/left'])
  await advance('100ms')
  endless.send({ type: 'hangUp' })
  await advance('30s')
  const later = call('new/exec', ['sh', '-c', 'cat /tmp/left; cat /proc/[0-9]*/cmdline'])
  await advance('1s')
  expect(later.text(1)).toMatch(/^here\n/)
  expect(later.text(1)).not.toContain('yes')
})

it('runs a script that an earlier command has installed', async () => {
  const script = '/usr/local/bin/greet'
  call('web/exec', ['sh', '-c', `printf '#!/bin/sh\\necho hello' > ${script}; chmod +x ${script}`])
  await advance('1s')
  const greeting = call('web/exec', ['greet'])
  await advance('1s')
  expect(greeting.text(1)).toBe('hello\n')
})

it.each([
  ['gone/exec', ['sh'], 'pods "gone" not found'],
  ['web/exec?c', ['sh'], 'container c is not valid for pod web'],
  [
    'web/exec',
    ['nothing'],
    /^Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "\w+": OCI runtime exec failed: .* "nothing": executable file not found in \$PATH/,
  ],
])('P16 explains why %s fails', async (path, command, message) => {
  const [where = '', container = ''] = path.split('?')
  const refused = call(where, command, { container })
  await advance('1s')
  expect(refused.end().message).toMatch(message)
})

it('forwards connections to a port', async () => {
  const forward = call('web/portforward')
  await advance('1s')
  expect(forward.frames).toEqual([{ type: 'open' }])
  forward.send({ type: 'dial', channel: 1, port: 80 })
  forward.send({ type: 'dial', channel: 2, port: 81 })
  forward.send({ type: 'bytes', channel: 1, bytes: 'GET / HTTP/1.1\r\nHost: a\r\n' })
  forward.send({ type: 'bytes', channel: 1, bytes: 'Connection: close\r\n\r\n' })
  await advance('1s')
  expect(forward.text(1)).toMatch(/^HTTP\/1\.1 200 OK\r\n.*\r\n\r\n/s)
  expect(forward.frames).toContainEqual({ type: 'end', channel: 1 })
  const refusal = expect.stringMatching(/dial tcp4 127.0.0.1:81: connect: connection refused/)
  expect(forward.frames).toContainEqual({ type: 'end', channel: 2, error: refusal })
  forward.send({ type: 'hangUp' })
})

it('P16 closes a connection when its kubelet or machine fails', async () => {
  const shell = call('web/exec', ['sleep', '1000'])
  await advance('1s')
  await advance('30s', { type: 'crashProcess', machine: 'worker-1', process: 'kubelet' })
  expect(shell.frames.at(-1)).toMatchObject({ type: 'done', response: { status: 0 } })
  await advance('2m', { type: 'powerOff', machine: 'worker-1' })
  const late = call('web/exec', ['sh'])
  await advance('1m')
  expect(late.end().message).toMatch(
    /^Internal error occurred: error sending request: Post "https:.*:10250\/exec\/default\/web\/web\?command=sh&error=1&input=1&output=1": dial tcp .*: i\/o timeout$/,
  )
})
