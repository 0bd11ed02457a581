import { expect, it } from 'vitest'
import { rewriteHtmlLinks } from './proxied-links'

it.each([
  ['<a class="x" href="/a/b">/a</a>', '<a class="x" href="/p/a/b">/a</a>'],
  ["<img src='/a.png' alt=/a>", "<img src='/p/a.png' alt=/a>"],
  ['<script src=/a.js></script>', '<script src=/p/a.js></script>'],
  ['<a href="b">', '<a href="b">'],
  ['<a href="//other/b">', '<a href="//other/b">'],
  ['<a href="https://other/b">', '<a href="https://other/b">'],
  ['<a href="/p/b">', '<a href="/p/b">'],
  ['<a href="http://10.0.0.1/b">', '<a href="/p/b">'],
  ['<p title="/a">', '<p title="/a">'],
])('%s', (html, expected) => {
  expect(rewriteHtmlLinks(html, { prefix: '/p', host: '10.0.0.1:80' })).toBe(expected)
})
