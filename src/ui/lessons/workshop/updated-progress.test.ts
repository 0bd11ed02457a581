import { expect, it } from 'vitest'
import { readWorkshop } from '#teaching/workshops/format/read-workshop'
import { updatedProgress } from './updated-progress'

/** Each word is a page's file name and its title. */
function course(pages: string) {
  const files = pages
    .split(' ')
    .map(([name, title]) => [`${name}.md`, new TextEncoder().encode(`# ${title}`)] as const)
  return readWorkshop({ name: 'course', files: new Map(files), warnings: [] }, undefined)
}

const marksOn = (page: number) => ({
  passed: [page],
  typedAfter: { [`${page}:3:9`]: 4 },
  preparedAt: { files: 1, 'scripts 0': 2, [`scripts ${page + 1}`]: 3 },
})
const progress = { id: 'a', title: '', earlierTabs: [], page: 1, ...marksOn(1) }

function update(pages: string) {
  const { page, passed, typedAfter, preparedAt } = updatedProgress(
    progress,
    course('1A 2B 3C'),
    course(pages),
  )
  return { page, passed, typedAfter, preparedAt }
}

it.each([
  ['rewritten', '1A 2X 3C', 1],
  ['renamed', '1A 3C 9B', 2],
  ['renumbered', '1A 2X 3B 4C', 2],
  ['moved to the front', '1B 2A 3C', 0],
])('follows a page that was %s', (_, pages, page) => {
  expect(update(pages)).toEqual({ page, ...marksOn(page) })
})

it.each([
  ['0X 1A 2C', 2],
  ['1A', 0],
  ['3C', 0],
])('goes on after a deleted page in %s, without its marks', (pages, page) => {
  const preparedAt = { files: 1, 'scripts 0': 2 }
  expect(update(pages)).toEqual({ page, passed: [], typedAfter: {}, preparedAt })
})
