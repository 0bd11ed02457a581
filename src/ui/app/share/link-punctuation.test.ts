import { afterEach, expect, it, vi } from 'vitest'
import { attachFragmentPrefix } from '../../base/modes/attach-mode'
import { hasQueryFlag } from '../../base/sharing/trim-link'
import {
  decodeLessonHash,
  encodeLessonHash,
  type LessonLink,
} from '../../lessons/homework/lesson-link'
import { decodeRunHash, encodeRunHash } from '../../runs/link'
import { simulatorUrlFor, takeToken } from '../attached/link'

const LESSON_LINKS: readonly LessonLink[] = [
  { lesson: { id: 'quorum' }, hidesSolutions: false },
  { lesson: { id: 'quorum' }, step: 1, hidesSolutions: false },
  { lesson: { id: 'quorum' }, hidesSolutions: true },
  { lesson: { text: '# Title' }, hidesSolutions: false },
]
const ENDINGS = ['', ...'.,;:!?)]>"\'*/…。”', ').', '%2E', '%29.', '%3e', '%20', '%E2%80%9D']

afterEach(() => vi.unstubAllGlobals())

it.each(ENDINGS)('ignores %j at the end of every kind of link', async (end) => {
  for (const link of LESSON_LINKS) {
    expect(await decodeLessonHash((await encodeLessonHash(link)) + end)).toEqual({ ok: true, link })
  }
  expect(await decodeRunHash((await encodeRunHash('a run')) + end)).toBe('a run')
  expect(hasQueryFlag(`?embed${end}`, 'embed')).toBe(true)
  expect(simulatorUrlFor(`http://localhost/?embed${end}`)).toBe(
    'http://localhost/?embed=&simulator=',
  )
  vi.stubGlobal('location', { hash: `${attachFragmentPrefix}a_-${end}` })
  vi.stubGlobal('history', { replaceState() {} })
  expect(takeToken()).toBe('a_-')
})
