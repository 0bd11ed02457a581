import { expect, it } from 'vitest'
import { shortenMessage } from './names'

it('keeps both ends of a long message', () => {
  const text = shortenMessage(`denied:\n${'a'.repeat(900)} needs a label`, 20)
  expect(text).toMatch(/^denied: a{12}…a{66} needs a label$/)
})
