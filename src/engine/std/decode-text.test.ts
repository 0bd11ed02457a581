import { describe, expect, it } from 'vitest'
import { decodeHead, decodeText } from './decode-text'

const TEXT = 'kind: ConfigMap\ndata:\n  greeting: grüß dich\n'

const utf8 = (text: string) => [...new TextEncoder().encode(text)]
const codeUnits = (text: string) => [...text].map((char) => char.charCodeAt(0))
const utf16le = (text: string) => codeUnits(text).flatMap((unit) => [unit & 0xff, unit >> 8])
const utf16be = (text: string) => codeUnits(text).flatMap((unit) => [unit >> 8, unit & 0xff])
const decode = (bytes: readonly number[]) => decodeText(new Uint8Array(bytes).buffer)

describe('decodeText', () => {
  it.each([
    ['UTF-8', utf8(TEXT), undefined],
    ['UTF-8 with a BOM', [0xef, 0xbb, 0xbf, ...utf8(TEXT)], undefined],
    ['UTF-16 as Notepad writes it', [0xff, 0xfe, ...utf16le(TEXT)], 'UTF-16'],
    ['UTF-16BE with a BOM', [0xfe, 0xff, ...utf16be(TEXT)], 'UTF-16'],
    ['UTF-16LE without a BOM', utf16le(TEXT), 'UTF-16'],
    ['UTF-16BE without a BOM', utf16be(TEXT), 'UTF-16'],
    ['Windows-1252', codeUnits(TEXT), 'Windows-1252'],
  ])('decodes %s', (_, bytes, encoding) => {
    expect(decode(bytes)).toEqual({ text: TEXT, encoding })
  })

  it('decodes the punctuation of Windows-1252', () => {
    expect(decode([0x93, 0x80, 0x35, 0x94, 0x9f])).toMatchObject({ text: '“€5”Ÿ' })
  })

  it('keeps a replacement character in valid UTF-8', () => {
    expect(decode(utf8('é \ufffd'))).toEqual({ text: 'é \ufffd' })
  })

  it('decodes a head that ends inside a character', () => {
    const head = new Uint8Array([0xff, 0xfe, ...utf16le(TEXT)].slice(0, 11))
    expect(decodeHead(head.buffer)).toBe('kind\ufffd')
  })

  it('converts lone CR line endings to LF and leaves CRLF unchanged', () => {
    expect(decode(utf8('a: 1\rb: 2\r'))).toMatchObject({ text: 'a: 1\nb: 2\n' })
    expect(decode(utf8('a: 1\r\nb: 2\r\n'))).toMatchObject({ text: 'a: 1\r\nb: 2\r\n' })
  })

  it.each([
    ['a PNG image', [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 0x0d, 0x49, 0x48]],
    ['text with a NUL byte', utf8('a: 1\0b: 2 and so on')],
    ['Cyrillic text in Windows-1251', [...utf8('a: '), 0xcf, 0xe8, 0xf0, 0xee]],
    ['UTF-8 with a damaged byte', [...utf8('a: größer '), 0xe4]],
  ])('rejects %s', (_, bytes) => {
    expect(decode(bytes)).toEqual({ reason: expect.any(String) })
  })

  it('decodes an empty file', () => {
    expect(decode([])).toEqual({ text: '', encoding: undefined })
  })
})
