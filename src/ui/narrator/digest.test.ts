import { describe, expect, it } from 'vitest'
import type { ActivityItem } from '../kinds/activity/item'
import { digest } from './digest'

const item = (id: string, text: string, changes: Partial<ActivityItem> = {}): ActivityItem => ({
  id,
  text,
  time: 0,
  order: 0,
  source: 'story',
  tone: 'plain',
  reason: '',
  about: '',
  count: 1,
  subjects: [],
  ...changes,
})

describe('digest', () => {
  it('keeps the latest version of each item, and the most important items if there are too many', () => {
    const many = [
      item('web', 'web is starting: 1 of 3 pods ready.'),
      item('web', 'web is ready.', { tone: 'good' }),
      item('worker-2', 'worker-2 is NotReady.', { tone: 'bad' }),
      item('a', 'a was created.'),
      item('b', 'b was created.'),
      item('you', 'Powered off worker-1.', { source: 'you' }),
    ]
    expect(digest(many, 2)).toBe('web is ready. worker-2 is NotReady. 2 more changes.')
  })

  it('prefers the latest among equally important items', () => {
    const many = ['worker-1', 'worker-2', 'web'].map((name) =>
      item(name, `${name} is Ready.`, { tone: 'good' }),
    )
    expect(digest(many, 1)).toBe('web is Ready. 2 more changes.')
  })
})
