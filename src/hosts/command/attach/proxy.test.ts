import { expect, it } from 'vitest'
import { proxyOf } from './proxy'

const server = 'https://api.example.com'

it.each([
  [server, '', true],
  [server, '*', false],
  [server, 'other.com, EXAMPLE.com', false],
  [server, 'ample.com', true],
  [server, '.example.com', false],
  [server, '*.example.com', false],
  [server, '.api.example.com', true],
  [server, 'api.example.com:443', false],
  [server, 'api.example.com:6443', true],
  ['https://10.1.2.3:6443', '10.0.0.0/8', false],
  ['https://10.1.2.3:6443', '10.0.0.0/16,10.0.0.0/99,::/0,2.3', true],
  ['https://10.1.2.3:6443', '10.1.2.3:6443', false],
  ['https://[fd00::1]:6443', 'fd00::/8', false],
  ['https://[fd00::1]:6443', 'fd00:0::1', false],
  ['https://[fd00::1]:6443', '[fd00::1]:443', true],
  ['https://localhost:6443', '', false],
  ['https://127.0.0.2:6443', '', false],
  ['https://[::1]:6443', '', false],
  ['http://api.example.com', '', false],
])('decides for %s with NO_PROXY=%s that HTTPS_PROXY applies: %s', (server, NO_PROXY, applies) => {
  const proxy = proxyOf({ server }, { HTTPS_PROXY: 'proxy:3128', NO_PROXY })
  expect(proxy?.href).toBe(applies ? 'http://proxy:3128/' : undefined)
})

it('prefers proxy-url to the environment, and upper-case variables to lower-case ones', () => {
  const env = { HTTPS_PROXY: 'http://upper', https_proxy: 'http://lower' }
  const cluster = { server, 'proxy-url': 'socks5://own:1080' }
  expect(proxyOf(cluster, { ...env, NO_PROXY: '*' })?.host).toBe('own:1080')
  expect(proxyOf({ server }, env)?.host).toBe('upper')
  expect(proxyOf({ server }, { ...env, HTTPS_PROXY: '' })?.host).toBe('lower')
  expect(proxyOf({ server }, { ...env, no_proxy: 'example.com' })).toBeUndefined()
})

it('rejects an invalid proxy without quoting it', () => {
  expect(() => proxyOf({ server }, { HTTPS_PROXY: 'ftp://user:password@proxy' })).toThrow(
    /^HTTPS_PROXY must be a URL such as http:\/\/HOST:3128 or socks5:\/\/HOST:1080$/,
  )
})
