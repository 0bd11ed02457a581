import { expect, it } from 'vitest'
import { unquoteGo } from './go-quotes'

it('decodes the escapes of a Go string', () => {
  expect(unquoteGo(String.raw`\x41\u00e9\U0010FFFF\101\n\"`, '"')).toBe('Aé\u{10FFFF}A\n"')
})

it.each([String.raw`\UFFFFFFFF`, String.raw`\U00110000`, String.raw`\ud800`, String.raw`\400`])(
  'rejects %s, which is out of range',
  (text) => {
    expect(unquoteGo(text, '"')).toBeUndefined()
  },
)
