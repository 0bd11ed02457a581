import { beforeAll, expect, it } from 'vitest'
import { nodeDownloader } from '#hosts/command/download/node-downloader'
import { scenario } from '../../../testing/scenario/scenario'
import { typeWithDownloads } from '../../../testing/workstation/workstation'

const files: Record<string, { body: string; mode?: string; size?: number }> = {
  'bin/run': { body: '#!/bin/sh\necho ran', mode: '100755' },
  'bin/copy': { body: '#!/bin/sh\necho ran' },
  start: { body: 'bin/run', mode: '120000' },
  '.keep': { body: '' },
  'app.jar': { body: 'large', size: 2 ** 24 },
  model: { body: 'version https://git-lfs.github.com/spec/v1\n' },
}
const tree = Object.entries(files).map(([path, { body, mode = '100644', size = body.length }]) => ({
  path,
  mode,
  size,
  type: 'blob',
  sha: body,
}))
const requests: string[] = []
let limitedPath = ''

/** `me/shop` has its files only at the commit, and `me/mirror` only at the branch. */
function respond(path: string) {
  requests.push(path)
  if (path === limitedPath) return { status: 429, body: '' }
  if (/trees\/(HEAD|fix\/a)$/.test(path))
    return { status: 200, body: JSON.stringify({ sha: 'c0ffee', tree }) }
  const file = files[path.replace(/^\/me\/(shop\/c0ffee|mirror\/HEAD)\//, '')]
  return { status: file ? 200 : 404, body: file?.body ?? '' }
}
const mirrors = ['https://api.github.com', 'https://raw.githubusercontent.com'].map((prefix) => ({
  prefix,
  target: 'https://mirror.test',
}))
const download = nodeDownloader(
  { allowsInternet: false, mirrors },
  { resolve: async () => [], get: async (url) => ({ ...respond(url.pathname), contentType: '' }) },
)
const lab = scenario({ masters: 1, workers: 0 })
const type = (line: string) => typeWithDownloads(lab, line, download)
beforeAll(() => void lab.boot())

it('clones by commit, and requests only the rest after a rate limit', async () => {
  const line =
    'git clone --depth 1 -b fix/a https://github.com/me/shop.git a/b && a/b/start && ls -A a/b'
  limitedPath = '/me/shop/c0ffee/model'
  expect(await type(line)).toMatchObject({
    exitCode: 128,
    stderr: expect.stringContaining('rate limit'),
  })
  expect(requests.splice(0)).toHaveLength(4)
  limitedPath = ''
  const { stdout, stderr } = await type(line)
  expect(stdout).toBe('ran\n.keep\nbin\nmodel\nstart\n')
  expect(stderr).toMatch(/Left out.*app\.jar.*\n.*LFS: model/)
  expect(requests.slice(1)).toEqual(['/me/shop/c0ffee/model'])
})

it.each([
  ['git clone git@github.com:me/mirror && mirror/start', 0, "Cloning into 'mirror'..."],
  ['git clone --filter=blob:none https://github.com/me/shop c', 0, "doesn't simulate --filter"],
  ['git clone https://github.com/me/shop /etc', 128, 'is not an empty directory'],
  ['git clone -b old https://github.com/me/shop', 128, "branch doesn't exist"],
  ['git clone https://git.example/me/shop', 127, 'Use a public GitHub repository'],
  ['git checkout main', 127, 'doesn\'t simulate "git checkout"'],
])('`%s` exits with %i', async (line, exitCode, message) => {
  expect(await type(line)).toMatchObject({ exitCode, stderr: expect.stringContaining(message) })
})
