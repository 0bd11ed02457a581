import { expect, it } from 'vitest'
import { downloadBytesMax, runDownloadBytesMax, runDownloadsMax } from '../../lab/host/download'
import { Future } from '../../sim/task'
import { Downloads } from './downloads'

const url = 'https://a.test/'
const response = (body: string) => ({ status: 200, contentType: '', body })

it('keeps a download pending while any of its programs runs', () => {
  const downloads = new Downloads()
  const exited = new Future<number>()
  const results = [downloads.request(url, exited), downloads.request(url, new Future())]
  exited.resolve(130)
  expect(downloads.finish(url, response('a'))).toBeUndefined()
  expect(results.map(({ value }) => value)).toEqual([undefined, response('a')])
  expect(downloads.finish(url, response('b'))).toBe(`no program waits for "${url}"`)
})

it.each([
  [runDownloadsMax, 0],
  [runDownloadBytesMax / downloadBytesMax, downloadBytesMax],
])('denies a download after %i of %i bytes each', (count, size) => {
  const downloads = new Downloads()
  for (let i = 0; i < count; i++) {
    expect(downloads.request(url, new Future()).done).toBe(false)
    downloads.finish(url, response('a'.repeat(size)))
  }
  expect(downloads.request(url, new Future()).value).toMatchObject({ reason: 'denied' })
  expect(downloads.pendingUrls).toEqual([])
})
