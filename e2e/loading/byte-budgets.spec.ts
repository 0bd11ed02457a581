import path from 'node:path'
import { expect, test } from '@playwright/test'
import {
  kilobytesOf,
  phases,
  requestsByPhase,
  visits,
} from '../../src/testing/bench-page/phase-bytes'

// Gzipped kB from the start of a first visit. `npm run bench:page -- bytes` prints the present sizes.
const PAGE_KB_MAX = { picture: 1_315, pod: 1_825, idle: 3_145 }
const PLAYER_KB_MAX = { picture: 1_195, pod: 1_705, idle: 1_855 }
const STORY_KB_MAX = { picture: 630, pod: 2_220, idle: 2_340 }

const dist = path.resolve(import.meta.dirname, '../../dist')

for (const [name, budget] of [
  ['page', PAGE_KB_MAX],
  ['player', PLAYER_KB_MAX],
  ['story', STORY_KB_MAX],
] as const) {
  test(`each phase of the ${name}'s start stays within its byte budget`, async ({ browser }) => {
    const requests = await requestsByPhase({ browser, dist }, visits[name])
    for (const phase of phases) {
      const files = requests[phase].map(({ file, gzipBytes }) => `${gzipBytes} ${file}`)
      const message = `kB until "${phase}":\n${files.join('\n')}`
      expect.soft(kilobytesOf(requests[phase]), message).toBeLessThanOrEqual(budget[phase])
    }
  })
}
