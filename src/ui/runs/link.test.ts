import { deflateRawSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { hashOf, isRunLink, textOfHash } from './link'

const text = JSON.stringify({ kubarium: 'run', note: 'Find out why “web” is not reachable 🙂' })

it('round-trips a string through a URL fragment', async () => {
  const hash = await hashOf(text)
  expect(hash).toMatch(/^#run=1\.[\w-]+$/)
  expect(isRunLink(hash)).toBe(true)
  expect(await textOfHash(hash)).toBe(text)
})

const bomb = deflateRawSync(Buffer.alloc(64 * 1024 * 1024)).toString('base64url')

it.each([
  ['that is truncated', async () => (await hashOf(text)).slice(0, -20)],
  ['of a later version', async () => (await hashOf(text)).replace('=1.', '=2.')],
  ['with invalid characters', async () => `${await hashOf(text)}%20`],
  ['with an appended tracking parameter', async () => `${await hashOf(text)}&utm_source=mail`],
  ['with a trailing parenthesis', async () => `${await hashOf(text)})`],
  ['that is truncated with an ellipsis', async () => `${(await hashOf(text)).slice(0, 60)}...`],
  ['in lowercase', async () => (await hashOf(text)).toLowerCase()],
  ['that is empty', async () => '#run=1.'],
  ['cut from one that decompresses to 64 MB', async () => `#run=1.${bomb.slice(0, 29_000)}`],
  ['that is too long', async () => `#run=1.${bomb}`],
])('rejects a link %s', async (_, hash) => {
  expect(await textOfHash(await hash())).toBeUndefined()
})
