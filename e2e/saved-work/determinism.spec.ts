import path from 'node:path'
import vm from 'node:vm'
import { expect, test } from '@playwright/test'
import { bundle } from '../../src/testing/bundle'

const entry = path.join(import.meta.dirname, '../../src/testing/determinism/replay.ts')
const seed = 5

test('the same seed gives the same trace in Node and in Chromium', async ({ page }) => {
  const output = { format: 'iife', name: 'kubarium' } as const
  const { code: script } = await bundle({ input: entry, platform: 'browser', output })
  // These are the only host globals that the engine's libraries need. A contextified global
  // object would slow down every use of a built-in.
  const host = Object.assign(vm.createContext(vm.constants.DONT_CONTEXTIFY), {
    TextDecoder,
    TextEncoder,
  })
  const inNode = vm.runInContext(`${script}\nkubarium.replay(${seed})`, host) as string[]
  await page.goto('/kubarium.svg')
  const inChromium = await page.evaluate(`${script}\nkubarium.replay(${seed})`)
  expect(inChromium).toEqual([...inNode])
  expect(new Set(inNode).size).toBeGreaterThan(5)
})
