import { afterAll, expect, it, vi } from 'vitest'
import { cellMetrics, fitName } from './pod-name'

/** A fake OffscreenCanvas that measures every character as half the font size wide. */
class FakeCanvas {
  readonly getContext = () => ({ measureText: (text: string) => ({ width: text.length * 50 }) })
}
vi.stubGlobal('OffscreenCanvas', FakeCanvas)
afterAll(() => vi.unstubAllGlobals())

it.each([
  [100, 'storefront-x2x9k'],
  [52, 'sto…-x2x9k'],
  [45, 'x2x9k'],
])('shortens a name to fit into %i pixels', (maxWidth, text) => {
  const metrics = cellMetrics('small')
  const fitted = fitName('storefront', '-x2x9k', maxWidth, metrics)
  expect(fitted.text).toBe(text)
  const width = text.length * (0.5 + metrics.spacing - 0.03) * metrics.size * fitted.size
  if (fitted.tight) expect(width).toBeLessThanOrEqual(maxWidth)
})
