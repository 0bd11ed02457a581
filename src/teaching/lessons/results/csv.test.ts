import { expect, it } from 'vitest'
import { formatCsv } from './csv'

it('writes a byte order mark, quoted text, bare numbers and empty cells', () => {
  expect(formatCsv([['Zoë, "Z"\nB', 3, undefined], ['']])).toBe(
    '\ufeff"Zoë, ""Z""\nB",3,\r\n""\r\n',
  )
})

it.each(['=1+1', '+1', '-1', '@SUM(A1)', '\tx', '\rx', '  =1', '＝1'])(
  'keeps %j as text',
  (name) => {
    expect(formatCsv([[name]])).toBe(`\ufeff"'${name}"\r\n`)
  },
)

it('replaces control characters, and keeps what follows them as text', () => {
  expect(formatCsv([['\u001b=1']])).toBe(`\ufeff"' =1"\r\n`)
})
