import fs from 'node:fs'
import { expect, it } from 'vitest'
import { findLesson } from '../catalog'
import { filesOf } from '../format/moves'
import { parseLesson } from '../format/parse-lesson'
import { examples, findExample, loadExample, topics } from './catalog'

/** The ids of version 1.2 that no file has any more. */
const mergedIds = ['heal', 'exec-probe', 'impatient', 'pi', 'labels-file']

it('has a topic for each directory, and unique ids', () => {
  expect(fs.readdirSync(`${import.meta.dirname}/topics`).sort()).toEqual(Object.keys(topics).sort())
  const ids = examples.flatMap(({ id, replaces = [] }) => [id, ...replaces])
  expect(new Set(ids).size).toBe(ids.length)
})

it('leads from a merged example to its successor, and names an unknown one', async () => {
  expect(mergedIds.map((id) => findExample(id)?.id)).not.toContain(undefined)
  expect(await loadExample('heal')).toMatchObject({ id: 'example:pod' })
  expect(await loadExample('nothing')).toContain('no example called “nothing”')
  expect(await loadExample('packer')).toContain('has no steps')
})

it("extracts what the parser finds in each example's file", async () => {
  for (const { id, title, yaml, replaces, loadText } of examples) {
    if (!loadText) continue
    const parsed = parseLesson(await loadText())
    if (!parsed.ok) expect.fail(`${id}: ${JSON.stringify(parsed.problems)}`)
    const { example, start } = parsed.lesson
    expect({ title, yaml: yaml.trim(), replaces }, id).toEqual({
      title: parsed.lesson.title,
      yaml: filesOf(start.moves)[0]?.text.trim(),
      replaces: example?.replaces,
    })
    expect(example?.asked.length, id).toBeGreaterThan(0)
    if (example?.lesson) expect(findLesson(example.lesson), id).toBeDefined()
  }
})
