import { once } from 'node:events'
import fs from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { connect } from 'node:tls'
import { expect, it, onTestFinished } from 'vitest'
import { loadHostCertificates } from './host-certificates'
import { withTls } from './tls-server'

it('receives a large request while a large response is still being written', async () => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-tls-'))
  onTestFinished(() => fs.rmSync(directory, { recursive: true }))
  const body = 'x'.repeat(200_000)
  const http = createServer((request, response) => {
    if (request.method === 'GET') response.end(body)
    else request.resume().on('end', () => response.end('received'))
  })
  const server = withTls(http, await loadHostCertificates(directory)).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false })
  await once(socket, 'secureConnect')
  // Go starts a connection with small records.
  socket.setMaxSendFragment(1_024)
  socket.write(
    `GET / HTTP/1.1\r\nHost: a\r\n\r\nPUT / HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
  )
  let text = ''
  for await (const chunk of socket) text += chunk
  expect(text.slice(-8)).toBe('received')
})
