// @vitest-environment jsdom

import { Blob } from 'node:buffer'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, assert, beforeAll, expect, it, vi } from 'vitest'
import { cloneUrl } from '#engine/lab/host/clone'
import { toByteArray } from '#engine/std/bytes'
import { packClone } from '#hosts/worker/download/clone'
import { lab } from '../../kinds/machine/lab-fixture'
import { downloadInPage } from '../../session/downloads/page-download'
import { downloadPromptsStore } from '../../session/downloads/prompts'
import { sessionFixture } from '../../session/owners/session-fixture'
import { noticeStore } from '../../session/view/ui-state'
import { openLink } from './open-url'

const files: Record<string, string> = {
  'base/kustomization.yaml': 'resources: [pod#1.yaml]',
  'base/pod#1.yaml': 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}',
  'prod/kustomization.yaml': 'resources: [../base]',
  'prod/logo.png': '',
  'other.yaml': '',
  'base/package.json': '{}',
  'large/pod.yaml': 'version https://git-lfs.github.com/spec/v1\n',
}
const treeOf = (paths: string[]) => paths.map((path) => ({ path, type: 'blob', sha: path }))
const trees: Record<string, object> = {
  'shop/main?recursive=1': { tree: treeOf(Object.keys(files)) },
  'shop/fix/a?recursive=1': { tree: treeOf(Object.keys(files)) },
  'huge/main?recursive=1': { tree: [], truncated: true },
  'huge/main': { tree: treeOf(['base']) },
  'huge/base?recursive=1': { tree: treeOf(['pod#1.yaml']) },
  'proxy/HEAD?recursive=1': {},
}
let requests = 0
const server = createServer(({ url = '' }, response) => {
  requests += 1
  const tree = trees[url.replace(/^\/repos\/me\/|git\/trees\//g, '')]
  const file = files[decodeURIComponent(url.replace(/^\/me\/\w+\/(main|fix\/a)\//, ''))]
  const limit = { 'x-ratelimit-remaining': 0, 'x-ratelimit-reset': Date.now() / 1000 + 590 }
  if (url.includes('/old/git'))
    response.writeHead(301, { location: url.replace('old', 'shop') }).end()
  else if (url.includes('/busy/')) response.writeHead(403, limit).end('API rate limit exceeded')
  else response.writeHead(tree || file ? 200 : 404).end(file ?? JSON.stringify(tree))
})
beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const realFetch = fetch
  vi.stubGlobal('fetch', (url: URL, { redirect = 'follow' }: RequestInit) =>
    realFetch(origin + url.pathname + url.search, { redirect }),
  )
})
afterAll(() => {
  vi.unstubAllGlobals()
  server.close()
})

it.each([
  ['shop/tree/main/prod', 4, /Opened 3 files in ~\/shop/],
  ['shop/tree/fix/a/base/', 4, /Opened 2 files/],
  ['old/tree/main/base', 4, /Opened 2 files/],
  ['huge/tree/main/base', 4, /Opened 1 file/],
  ['huge/archive/refs/heads/main.zip', 1, /so many files.*huge\/archive\/main.zip/],
  ['shop/tree/fix/a/100%', 2, /100% doesn't exist.*archive\/fix\/a.zip/],
  ['shop/tree/main/large', 2, /pod.yaml is only a pointer to Git LFS/],
  ['secret.git', 1, /private.*secret\/archive\/HEAD.zip/],
  ['busy?tab=readme', 1, /rate limit.*in 10 min.*HEAD.zip/],
  ['proxy', 1, /isn't a list.*HEAD.zip/],
])('me/%s takes %i requests after consent', async (path, count, outcome) => {
  const engine = { lab: { inspect: async () => undefined, command: async () => [{ ok: true }] } }
  const { page, session } = sessionFixture(lab([]), { engine })
  const asked: string[] = []
  requests = 0
  downloadPromptsStore(page).subscribe(({ prompts: [prompt] }) => {
    if (!prompt) return
    asked.push(prompt.kind === 'file' ? prompt.reason + prompt.url : `consent after ${requests}`)
    prompt.answer(prompt.kind === 'consent')
  })
  await openLink(session, `#open=https://github.com/me/${path}`)
  expect(asked[1] ?? noticeStore(page).getState().notice?.text).toMatch(outcome)
  expect([asked[0], requests]).toEqual(['consent after 0', count])
})

it('answers a rate-limited clone from the archive that the user supplies', async () => {
  const pack = (path: string) => packClone([{ path }], async () => new Map([[path, 'text']]))
  const archive = await pack('busy-main/k8s/a.yaml')
  assert('body' in archive)
  const { page, session } = sessionFixture(lab([]))
  downloadPromptsStore(page).subscribe(({ prompts: [prompt] }) =>
    prompt?.answer(prompt.kind === 'consent' || new Blob([toByteArray(archive.body).slice()])),
  )
  const url = cloneUrl({ name: 'me/busy', ref: 'main' })
  expect(await downloadInPage(session, { url, signal: session.ended })).toEqual(
    await pack('k8s/a.yaml'),
  )
})
