import { afterAll, expect, it, vi } from 'vitest'
import { CELL_METRICS, fitName } from './pod-name'

/** A fake OffscreenCanvas that measures every character as half the font size wide. */
class FakeCanvas {
  readonly getContext = () => ({ measureText: (text: string) => ({ width: text.length * 50 }) })
}
vi.stubGlobal('OffscreenCanvas', FakeCanvas)
afterAll(() => vi.unstubAllGlobals())

it.each([
  [160, 'storefront…x2x9k'],
  [110, 'storefront…x2x9k'],
  [52, 'sto…x2x9k'],
  [36, '…x2x9k'],
])('marks what it cuts to fit a name into %i pixels', (maxWidth, text) => {
  const parts = { head: 'storefront', tail: '…x2x9k' }
  expect(fitName(parts, maxWidth, CELL_METRICS.small)).toBe(text)
})
