import { expect, it } from 'vitest'
import { linkedUrls, visitSummary } from './visitors'

it("offers a page's links to its own site only", () => {
  const body = '<a href="/api/#top">A</a> <a href="//other.example/">B</a> <link href="/a.css">'
  expect(linkedUrls('http://shop:81/cart', body)).toEqual([
    'http://shop:81/',
    'http://shop:81/api/',
  ])
})

it.each([
  [{ 200: 999 }, 0, 'All succeed'],
  [{ 200: 999 }, 1, '1 in 1000 fails'],
  [{ 200: 999 }, 480, '1 in 3 fails'],
  [{ 200: 999 }, 1900, '2 in 3 fail'],
  [{ 200: 999 }, 9000, 'Most fail'],
  [{ 404: 999 }, 0, 'All fail'],
])('summarizes the responses %j and %i failures as "%s"', (statuses, failed, share) => {
  const ended = { answered: 999, failed, statuses }
  expect(visitSummary({ ended, recent: { ...ended, pods: {} } }).share).toBe(share)
})
