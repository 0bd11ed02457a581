import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it } from 'vitest'
import { isPortTaken } from './listen'

it('finds a server on loopback before it listens on all addresses, without binding', async () => {
  const server = createServer((socket) => socket.destroy())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  for (const host of ['0.0.0.0', '::', 'localhost', '127.0.0.1']) {
    expect(await isPortTaken(port, host), host).toBe(true)
  }
  await once(server.close(), 'close')
  expect(await isPortTaken(port, '0.0.0.0')).toBe(false)
})
