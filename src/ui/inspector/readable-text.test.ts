import { expect, it } from 'vitest'
import { readableText } from './readable-text'

it.each([
  ['Hello from a ConfigMap\n', 'Hello from a ConfigMap'],
  ['{"message": "Hello"}', '{"message": "Hello"}'],
  ['Hostname: web-1\nIP: 10.0.0.1\n', 'Hostname: web-1\nIP: 10.0.0.1'],
  ['a < b\n', 'a < b'],
  [
    '<html>\n<head><title>Shop</title><style>h1 { color: red }</style></head>\n<body><h1>Open</h1>\n<p>till <b>six</b></p></body></html>',
    'Open till six',
  ],
  ['<title>Grafana</title>\n', 'Grafana'],
  ['', ''],
])('previews %j as %j', (body, text) => {
  expect(readableText(body)).toBe(text)
})

it('truncates a long body', () => {
  expect(readableText('3.14'.repeat(500))).toMatch(/^(3\.14){60}…$/)
})
