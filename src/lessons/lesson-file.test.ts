import { afterEach, expect, it, vi } from 'vitest'
import { toLessonFile } from './lesson-file'

afterEach(() => void vi.unstubAllGlobals())

it.each([
  ['a network error', () => Promise.reject(new TypeError()), 'Check the connection'],
  ['a login page', async () => new Response('<html>'), 'Check the connection'],
  ['a missing file', async () => new Response('', { status: 404 }), 'Reload the page'],
  ['a server error', async () => new Response('', { status: 503 }), 'status 503'],
])('reports %s, retries, and then keeps the text', async (_, respond, advice) => {
  const fetch = vi.fn(async () => Response.json('# Pods')).mockImplementationOnce(respond)
  vi.stubGlobal('fetch', fetch)
  const { loadText } = toLessonFile({ title: 'Pods', stepCount: 1, url: 'pods.json' })
  await expect(loadText()).rejects.toThrow(advice)
  expect(await Promise.all([loadText(), loadText()])).toEqual(['# Pods', '# Pods'])
  expect(fetch).toHaveBeenCalledTimes(2)
})
