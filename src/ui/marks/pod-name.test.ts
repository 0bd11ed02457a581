import { afterAll, expect, it, vi } from 'vitest'
import { cellLook, fitName } from './pod-name'

/** A fake OffscreenCanvas that measures every character as half the font size wide. */
class Ruler {
  readonly getContext = () => ({ measureText: (text: string) => ({ width: text.length * 50 }) })
}
vi.stubGlobal('OffscreenCanvas', Ruler)
afterAll(() => vi.unstubAllGlobals())

it.each([
  [100, 'storefront-x2x9k'],
  [52, 'sto…-x2x9k'],
  [45, 'x2x9k'],
])('shortens a name to fit into %i pixels', (room, text) => {
  const look = cellLook('small')
  const fitted = fitName('storefront', '-x2x9k', room, look)
  expect(fitted.text).toBe(text)
  const width = text.length * (0.5 + look.spacing - 0.03) * look.size * fitted.size
  if (fitted.tight) expect(width).toBeLessThanOrEqual(room)
})
