import { expect, it } from 'vitest'
import { encodeBase64 } from './base64'
import { bytesOf } from './bytes'
import { isUnencodedText } from './unencoded-text'

it.each(['tiger', 'p@ssword', 'password', 'Passw0rd', 'MySecretPassword', 'POSTGRES', '12345678'])(
  'finds that %s lacks its encoding',
  (value) => expect(isUnencodedText(value)).toBe(true),
)

it.each(['', 'abc', 'password\n', 'pässwört', 'a\tb\r\n'])('accepts base64 of %j', (text) => {
  expect(isUnencodedText(encodeBase64(bytesOf(text)))).toBe(false)
})

it.each(['q83vEjRWeJq8/t3K', '3q2+7w==', 'Xk9pT2mZr4VbN7sLw1HcYe0A'])(
  'accepts the binary key %s',
  (value) => expect(isUnencodedText(value)).toBe(false),
)
