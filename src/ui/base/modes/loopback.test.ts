import { expect, it } from 'vitest'
import { isLoopback } from './loopback'

const hostnameOf = (host: string) => new URL(`http://${host}:4173/`).hostname

it.each([
  '127.0.0.1',
  '127.8.9.10',
  '127.1',
  'LOCALHOST',
  'localhost.',
  'class.localhost',
  '[0:0:0:0:0:0:0:1]',
  '[::ffff:127.0.0.1]',
  '0.0.0.0',
  '[::]',
])('%s is loopback', (host) => {
  expect(isLoopback(hostnameOf(host))).toBe(true)
})

it.each(['192.168.0.7', '127.0.0.1.example', 'localhost.example', 'notlocalhost', '[fd00::1]'])(
  '%s is not loopback',
  (host) => {
    expect(isLoopback(hostnameOf(host))).toBe(false)
  },
)
