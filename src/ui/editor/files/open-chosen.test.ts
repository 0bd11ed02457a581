// @vitest-environment jsdom
import { strToU8, zipSync } from 'fflate'
import { beforeEach, expect, it, vi } from 'vitest'
import type { LabCommand } from '../../../engine/lab/commands/commands'
import { lab } from '../../kinds/machine/lab-fixture'
import { sessionFixture } from '../../session/owners/session-fixture'
import { noticeStore } from '../../session/view/ui-state'
import { openingStore } from '../app/opening'
import { chartsStore } from '../chart/charts'
import { findTab, tabsStore } from '../tabs/tabs'
import { openPicked } from './open-chosen'
import { parseOpenLink } from './open-url'

let written: string[]
const engine = {
  lab: {
    inspect: async () => ({ kind: 'files', files: [{ name: 'taken' }] }),
    async command([command]: readonly LabCommand[]) {
      if (command?.type === 'writeDirectory')
        written = command.files.map(({ name }) => `${command.path}/${name}`)
      return [{ ok: true }]
    },
  },
}
const { page, session } = sessionFixture(lab([]), { engine })
const pod = (name: string) => `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\n`
const compose = 'services:\n  site:\n    image: nginx:1.27\n'
const notice = () => noticeStore(page).getState().notice?.text

function file(name: string, content: string | Uint8Array): File {
  const bytes = typeof content === 'string' ? strToU8(content) : content
  return { name, size: bytes.length, arrayBuffer: async () => bytes.buffer } as File
}
const zip = (name: string, files: { readonly [path: string]: string }) =>
  file(
    name,
    zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)]))),
  )

beforeEach(() => {
  written = []
})

it('opens a folder as one app, and lists the other files', async () => {
  await openPicked(session, [
    file('site/a.yaml', pod('a')),
    file('site/README.md', ''),
    file('site/compose.yml', compose),
    file('site/b.yaml', pod('b').replace('kind', 'Kind')),
  ])
  expect(notice()).toContain('b.yaml lacks "kind"')
  expect(written).toEqual(['site/a.yaml', 'site/.kubarium-app'])
  expect(chartsStore(page.run).getState().latest?.leftOut).toMatchObject([
    { path: 'b.yaml', isMissed: true },
    { path: 'compose.yml', reason: 'is a Compose file' },
    { path: 'README.md', reason: "doesn't end in .yaml, .yml or .json" },
  ])
})

it("opens a chart from macOS beside the user's files and tabs", async () => {
  tabsStore(page).getState().open('taken-2/values.yaml', 'mine')
  const chart = {
    '._taken': 'x',
    './taken/Chart.yaml': '',
    './taken/._Chart.yaml': 'x',
    '__MACOSX/taken/._a': 'x',
  }
  await openPicked(session, [zip('Archive.ZIP', chart)])
  expect(written).toEqual(['taken-3/Chart.yaml'])
})

it('waits for a choice, and writes nothing after a cancel', async () => {
  const opened = openPicked(session, [
    zip('shop.zip', { 'dev/a.yaml': pod('a'), 'prod/a.yaml': pod('a') }),
  ])
  await vi.waitUntil(() => openingStore(page).getState().opening?.choice)
  openingStore(page).getState().opening?.cancel()
  await opened
  expect([written, openingStore(page).getState().opening]).toEqual([[], undefined])
})

it("keeps a single file and a Dockerfile's files in tabs", async () => {
  await openPicked(session, [file('one.yaml', pod('a'))])
  await openPicked(session, [
    file('Dockerfile', 'FROM x'),
    file('a.yaml', pod('a')),
    file('b.yaml', pod('b')),
  ])
  expect(['one.yaml', 'Dockerfile', 'b.yaml'].filter((name) => !findTab(page, name))).toEqual([])
  expect(written).toEqual([])
})

it('names a Compose file, alone or in an archive', async () => {
  await openPicked(session, [file('compose.yaml', compose)])
  expect(notice()).toMatch(/^compose.yaml is a Docker Compose file.*kompose/)
  await openPicked(session, [zip('shop.zip', { 'compose.yaml': compose })])
  expect(notice()).toMatch(/^Couldn't open shop.zip. Its compose.yaml is a Docker Compose file/)
})

it('joins the manifests in one tab for a real cluster', async () => {
  const attached = sessionFixture(lab([]), { engine, capabilities: new Set() }).session
  await openPicked(attached, [zip('real.zip', { 'a.yaml': pod('a'), 'b.yaml': pod('b') })])
  expect(findTab(attached.page, 'real.yaml')?.text).toBe(
    `# Source: a.yaml\n${pod('a')}---\n# Source: b.yaml\n${pod('b')}`,
  )
  expect(written).toEqual([])
})

it('reads the URLs of a link, encoded or not', () => {
  expect(
    parseOpenLink('#open=https://a.io/x%20y?a=1&b=2&open=https%3A%2F%2Fb.io%2Fz&open=%'),
  ).toEqual(['https://a.io/x%20y?a=1&b=2', 'https://b.io/z', '%'])
})
