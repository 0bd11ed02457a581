import type { NetworkInterfaceInfo } from 'node:os'
import { expect, it } from 'vitest'
import { networkUrls, serveClassroom } from './classroom'

const interfaceInfo = (address: string, overrides: object = {}) =>
  ({
    address,
    family: address.includes(':') ? 'IPv6' : 'IPv4',
    ...overrides,
  }) as NetworkInterfaceInfo

const interfaces = {
  lo: [interfaceInfo('127.0.0.1', { internal: true }), interfaceInfo('::1', { internal: true })],
  wlan0: [
    interfaceInfo('192.0.2.7'),
    interfaceInfo('2001:db8::7', { scopeid: 0 }),
    interfaceInfo('fe80::7', { scopeid: 2 }),
  ],
  eth0: [interfaceInfo('198.51.100.7')],
}

it.each([
  ['0.0.0.0', ['http://192.0.2.7:4173', 'http://198.51.100.7:4173']],
  ['::', ['http://192.0.2.7:4173', 'http://[2001:db8::7]:4173', 'http://198.51.100.7:4173']],
  ['198.51.100.7', ['http://198.51.100.7:4173']],
  ['127.0.0.1', []],
])('lists the URLs at which other computers reach a server bound to %s', (address, urls) => {
  expect(networkUrls({ address, family: '', port: 4173 }, interfaces)).toEqual(urls)
})

it.each(['', 'http://127.0.0.1', '127.0.0.1:80', '[::1]:80'])('rejects --host %j', async (host) => {
  await expect(serveClassroom('dist', { host, port: 0, mirrors: [] })).rejects.toThrow(
    '--host must be an address',
  )
})
