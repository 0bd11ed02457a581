import { expect, it } from 'vitest'
import { skeletons } from '#manifest/additions/skeletons'
import { Learner } from '../../../testing/gallery/learner'

it('every skeleton applies without errors with its default values', async () => {
  const learner = new Learner({ seed: 12 })
  for (const { kindNames, objects } of skeletons)
    expect(await learner.apply(JSON.stringify(objects[0])), kindNames[0]).toEqual([])
})
