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
  [{ 200: 999 }, 1, '99% succeed'],
  [{ 404: 999 }, 0, '0% succeed'],
])('summarizes the responses %j and %i failures as "%s"', (statuses, failed, share) => {
  const ended = { answered: 999, failed, statuses }
  expect(visitSummary({ ended, recent: { ...ended, pods: {} } }).share).toBe(share)
})
