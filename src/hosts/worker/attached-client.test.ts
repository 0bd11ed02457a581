import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { wrongTokenCloseCode } from '#engine/lab/host/attachment'
import { connectAttached, type SocketLike } from './attached-client'

let sockets: FakeSocket[] = []

class FakeSocket implements SocketLike {
  readonly sent: string[] = []
  readonly #listeners = new Map<string, (event: never) => void>()

  constructor() {
    sockets.push(this)
  }

  send(data: string): void {
    this.sent.push(JSON.parse(data).type)
  }

  close(code = 1006): void {
    const listener = this.#listeners.get('close')
    this.#listeners.clear()
    listener?.({ code } as never)
  }

  addEventListener(type: string, listener: (event: never) => void): void {
    this.#listeners.set(type, listener)
  }

  greet(): void {
    const data = JSON.stringify({ type: 'attached', attachment: { context: 'kind' } })
    this.#listeners.get('message')?.({ data } as never)
  }
}

function connect() {
  const connecting = connectAttached('ws://127.0.0.1', 'token', FakeSocket)
  sockets[0]?.greet()
  return connecting
}

beforeEach(() => {
  sockets = []
  vi.useFakeTimers()
})
afterEach(() => void vi.useRealTimers())

it('fails open requests when the socket drops, and never resends them', async () => {
  const client = await connect()
  const write = { method: 'DELETE', path: '/api/v1/namespaces/shop' } as const
  const open = client.transport.send(write)
  sockets[0]?.close()
  const whileDown = client.transport.send(write)
  expect([client.state(), (await open).status, (await whileDown).status]).toEqual([
    'reconnecting',
    0,
    0,
  ])
  vi.advanceTimersToNextTimer()
  sockets[1]?.greet()
  client.transport.watch({ method: 'GET', path: '/api/v1/pods' }, { onEvent() {}, onClose() {} })
  expect([client.state(), ...sockets.map(({ sent }) => sent)]).toEqual([
    'open',
    ['send'],
    ['watch'],
  ])
})

it('reconnects with back-off, until its token is refused', async () => {
  const client = await connect()
  const delays = Array.from({ length: 7 }, () => {
    const closedMs = Date.now()
    sockets.at(-1)?.close()
    vi.advanceTimersToNextTimer()
    return Date.now() - closedMs
  })
  expect(delays).toEqual([250, 500, 1000, 2000, 4000, 5000, 5000])
  sockets.at(-1)?.close(wrongTokenCloseCode)
  expect([client.state(), vi.getTimerCount()]).toEqual(['wrongToken', 0])
})

it.each([
  ['token', wrongTokenCloseCode, true],
  ['token', 1006, false],
  ['not a subprotocol', 1006, true],
])(
  'rejects a first connection with "%s" that closes with %i',
  async (token, code, isWrongToken) => {
    const connecting = connectAttached('ws://127.0.0.1', token, FakeSocket)
    sockets[0]?.close(code)
    await expect(connecting).rejects.toMatchObject({ isWrongToken })
  },
)
