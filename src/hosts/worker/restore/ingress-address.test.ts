import { expect, it } from 'vitest'
import { defaultSpec } from '#engine/lab/spec/spec'
import { withIngressAddress } from './ingress-address'

const spec = { ...defaultSpec, ingress: true }

it.each([
  'http://192.168.0.13/shop',
  'https://192.168.0.13:443',
  'curl -H "Host: shop.example.com" 192.168.0.13',
  'host: shop.192.168.0.13.nip.io',
])('leads %s to the ingress controller', (text) => {
  expect(withIngressAddress(text, spec)).toBe(text.replace('.0.13', '.0.80'))
  expect(withIngressAddress(text, { ...spec, ingress: false })).toBe(text)
})

it.each([
  'ssh 192.168.0.13',
  'https://192.168.0.13:6443',
  'curl 192.168.0.13:30080',
  'curl 192.168.0.13:8080',
  'http://192.168.0.130/',
])('keeps %s', (text) => {
  expect(withIngressAddress(text, spec)).toBe(text)
})
