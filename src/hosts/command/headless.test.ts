import { expect, it } from 'vitest'
import { presets } from '#engine/lab/spec/presets'
import { serveHeadless } from './headless'

it('lists the presets, one per line, if the requested preset is unknown', async () => {
  const error = await serveHeadless(['--preset', 'tiny']).catch((thrown: Error) => thrown.message)
  const [first, ...lines] = String(error).trimEnd().split('\n')
  expect(first).toBe('Unknown preset "tiny". Choose one of these:')
  expect(lines.map((line) => line.trim().split(/\s+/)[0])).toEqual(presets.map(({ id }) => id))
})

it("lists a flag's valid values in the error", async () => {
  await expect(serveHeadless(['--provider', 'moon'])).rejects.toThrow(
    '--provider must be none, metallb or cloud, not "moon"',
  )
})
