import { expect, it } from 'vitest'
import type { Story, StoryRow } from '#engine/lab/explanations/story'
import { stepStory } from '../commands/story'
import { sessionWith } from '../session/owners/session-fixture'
import { storyStore } from '../session/teaching/story-state'
import { LiveStoryPlayer } from './live-story-player'
import { playbackStore } from './playback-state'

function rowOf(key: string): StoryRow {
  const place = { type: 'machine', machine: key } as const
  return {
    key,
    step: -1,
    time: 0,
    moment: 0,
    actor: key,
    text: '',
    count: 1,
    from: place,
    to: place,
  }
}

it('marks rows without a clock, and stays on the current row while the story grows', async () => {
  let keys = ['a', 'c']
  const story = async (): Promise<Story> => ({
    title: '',
    origin: 'inferred',
    rows: keys.map(rowOf),
  })
  // The lab has no commands, so a call to its clock would throw.
  const session = sessionWith({ engine: { lab: { story } } })
  const { page } = session
  const anchor = { type: 'step', id: 1 } as const
  storyStore(page).getState().explain(anchor)
  const player = new LiveStoryPlayer({ question: 'explain', anchor }, session)
  await player.open()
  expect(playbackStore(page).getState()).toMatchObject({ position: 2, listedCount: 2, end: 'live' })
  stepStory(page, 'back')
  expect(storyStore(page).getState().arrow).toMatchObject({ number: 2, from: { machine: 'c' } })
  keys = ['a', 'b', 'c']
  await expect
    .poll(() => {
      player.sync()
      return storyStore(page).getState().arrow
    })
    .toMatchObject({ number: 3, from: { machine: 'c' } })
  stepStory(page, 'next')
  stepStory(page, 'next')
  expect([playbackStore(page).getState().position, storyStore(page).getState().arrow]).toEqual([
    3,
    undefined,
  ])
  player.close()
})
