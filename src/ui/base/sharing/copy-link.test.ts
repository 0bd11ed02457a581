// @vitest-environment jsdom
import { afterEach, expect, it, vi } from 'vitest'
import { copyLink } from './copy-link'

const options = { frameTitle: undefined, fileAdvice: 'Send a file.' }

afterEach(() => vi.unstubAllGlobals())

it.each([
  [100, { notice: 'Link copied' }],
  [3_000, { notice: expect.stringMatching(/send it by mail\.$/) }],
  [11_000, { notice: expect.stringMatching(/Mail and chat may cut.* Send a file\.$/) }],
  [31_000, { type: 'too long' }],
])('advises how to send a link of %i characters', async (length, outcome) => {
  const write = vi.fn(async () => {})
  vi.stubGlobal('navigator', { clipboard: { write } })
  vi.stubGlobal('ClipboardItem', class {})
  const copied = copyLink(Promise.resolve('#'.padEnd(length, 'a')), options)
  expect(write, 'before the link is ready').toHaveBeenCalledOnce()
  expect(await copied).toMatchObject(outcome)
})
