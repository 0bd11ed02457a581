// The openssl commands that need no key: `rand`, `base64`, `passwd` and `dgst`.
import { md5, sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { decodeBase64, encodeBase64 } from '../../../../../std/base64'
import { toByteArray } from '../../../../../std/bytes'
import { hashPassword } from '../../../../codecs/apr1'
import { readAll } from '../../../streams'
import { formatHex } from './text'
import type { OpensslCommand } from './tool'

const randomBytesMax = 1_048_576

export const rand: OpensslCommand = function* (tool) {
  const bytes = tool.random(Math.min(randomBytesMax, Number(tool.flags.operands[0] ?? 0)))
  if (tool.flags.has('hex')) return yield* tool.write(`${formatHex(bytes, '').toLowerCase()}\n`)
  return yield* tool.write(
    tool.flags.has('base64')
      ? `${(encodeBase64(bytes).match(/.{1,64}/g) ?? []).join('\n')}\n`
      : bytes,
  )
}

export const encode: OpensslCommand = function* (tool) {
  const text = yield* tool.read(tool.flags.value('in') ?? tool.flags.operands[0], 'input')
  if (text === undefined) return 1
  if (tool.flags.has('d')) return yield* tool.write(decodeBase64(text))
  const encoded = encodeBase64(text)
  return yield* tool.write(
    tool.flags.has('A') ? encoded : `${(encoded.match(/.{1,64}/g) ?? []).join('\n')}\n`,
  )
}

export const passwd: OpensslCommand = function* (tool) {
  const { flags } = tool
  const salt = flags.value('salt') ?? encodeBase64(tool.random(6)).replaceAll('+', '.')
  const passwords =
    flags.operands.length > 0
      ? flags.operands
      : [(yield* readAll(tool.process.input)).replace(/\n$/, '')]
  const magic = flags.has('1') ? '1' : 'apr1'
  return yield* tool.write(passwords.map((text) => `${hashPassword(text, salt, magic)}\n`).join(''))
}

const hashes = { md5, sha1, sha256, sha512 } as const

export const dgst: OpensslCommand = function* (tool) {
  const { flags, name } = tool
  const kind =
    (Object.keys(hashes) as (keyof typeof hashes)[]).find(
      (candidate) => flags.has(candidate) || candidate === name,
    ) ?? 'sha256'
  const label = { md5: 'MD5', sha1: 'SHA1', sha256: 'SHA2-256', sha512: 'SHA2-512' }[kind]
  for (const path of flags.operands.length > 0 ? flags.operands : [undefined]) {
    const text = yield* tool.read(path, 'input')
    if (text === undefined) return 1
    const hash = hashes[kind](toByteArray(text))
    const digits = formatHex(String.fromCharCode(...hash), '').toLowerCase()
    yield* tool.process.print(
      flags.has('r')
        ? `${digits} *${path ?? 'stdin'}\n`
        : `${label}(${path ?? 'stdin'})= ${digits}\n`,
    )
  }
  return 0
}
