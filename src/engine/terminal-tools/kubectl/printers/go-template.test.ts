import { expect, test } from 'vitest'
import { bytesOf } from '../../../std/bytes'
import { goTemplatePrinter } from './go-template'

test.each([
  ['{{.key | base64decode}}', '\xff\x00\xc3\xa9'],
  ['{{.size}} {{printf "%T" .size}} {{gt .size 1}}', '1000000 int64 true'],
  ['{{.a.b}} {{exists . "list" 0}} {{exists . "list" 1}}', '<no value> true false'],
  ['{{slice "abc" 1}} {{slice .list 1}}', 'bc []'],
])('prints %s', (template, bytes) => {
  const print = goTemplatePrinter(template, true)
  expect(bytesOf(print({ key: '/wDDqQ==', size: 1e6, list: ['a'] }).text)).toBe(bytes)
})
