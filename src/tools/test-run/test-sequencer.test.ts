import { expect, it } from 'vitest'
import type { TestSpecification, Vitest } from 'vitest/node'
import { LongFirstSequencer } from './test-sequencer'

it("starts long files first, and keeps each project's files together", async () => {
  const cache = { getTestSpecificationResult() {} }
  const sequencer = new LongFirstSequencer({ cache, config: { root: '/' } } as unknown as Vitest)
  const [short, long] = ['/src/engine/api/a.test.ts', '/src/testing/homework/a.test.ts']
  const files = ['a', 'b'].flatMap((name) => {
    const project = { name, config: { sequence: { groupOrder: 0 } } }
    return [short, long].map((moduleId) => ({ project, moduleId }) as TestSpecification)
  })
  expect(await sequencer.sort(files)).toEqual([1, 0, 3, 2].map((index) => files[index]))
})
