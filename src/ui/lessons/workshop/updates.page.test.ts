import { readFileSync } from 'node:fs'
import { zipSync } from 'fflate'
import { keys, setMany } from 'idb-keyval'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { renderPage, type TestPage } from '../../../testing/page/page'
import { openDrop } from '../../editor/files/open-chosen'
import { findTab } from '../../editor/tabs/tabs'
import { store } from '../../session/runs/storage'
import { readFile } from './files'

type Texts = Readonly<Record<string, string>>

const spec = { masters: 1, workers: 0 }
const url = 'workshops/course.zip'
const course: Texts = {
  '1.md': '# One',
  '2.md': '# Two\n\nA tpyo in [b](b.yaml).\n\n```\necho mine >a.yaml; echo "$((6*7))"\n```',
  'a.yaml': 'a1',
  'b.yaml': 'b1',
  'c.yaml': 'c1',
}

afterEach(() => vi.restoreAllMocks())

function publish(page: TestPage, texts: Texts): void {
  const entries = Object.entries(texts).map(([path, text]) => [
    `course/${path}`,
    Uint8Array.from(Buffer.from(text)),
  ])
  const zip = zipSync(Object.fromEntries(entries))
  vi.spyOn(globalThis, 'fetch').mockImplementation(async () => new Response(zip))
  void page.owner.features.openWorkshop?.({ url })
}

const filesOf = (texts: Texts): File[] =>
  Object.entries(texts).map(([path, text]) => new File([text], `course/${path}`))

function drop(page: TestPage, texts: Texts): void {
  void page.owner.features.openWorkshop?.(filesOf(texts))
}

const press = async (page: TestPage, name: string | RegExp, within = 'workshop') =>
  page.click(await page.shows(() => page.within(within).role('button', name)))
const showsText = (page: TestPage, text: string) =>
  page.shows(() => expect(page.text('workshop')).toContain(text))

async function expectFile(page: TestPage, path: string, text: string): Promise<void> {
  let found: string | undefined
  await page.shows(() => {
    void readFile(page.session, path).then((read) => {
      found = read
    })
    expect(found).toContain(text)
  })
}

async function exit(page: TestPage): Promise<void> {
  await page.choose('workshop-menu', 'exit')
  await page.shows(() => expect(page.has('workshop')).toBe(false))
}

/** Stores a sample of IndexedDB, whose JSON has `$map` for a Map and `$bytes` for base64. */
function storeSample(path: string, replace = (text: string) => text): Promise<void> {
  const text = replace(readFileSync(`${import.meta.dirname}/${path}`, 'utf8'))
  const saved = JSON.parse(text, (_, value) => {
    if (value?.$map) return new Map(value.$map)
    return value?.$bytes ? Uint8Array.from(Buffer.from(value.$bytes, 'base64')) : value
  })
  return setMany(saved.indexedDB[0].stores.runs, store())
}

it('keeps the place and the edits when the files at a URL change', async () => {
  const page = await renderPage({ spec })
  publish(page, course)
  await press(page, 'Next: Two')
  await press(page, /^Run: echo/)
  await page.until(() => expect(page.text('terminal-screen')).toContain('42'))
  await page.click(page.within('workshop').byText('b'))
  await page.write('# mine too')

  const second = { ...course, '0.md': '# Zero', 'a.yaml': 'a2', 'b.yaml': 'b2', 'c.yaml': 'c2' }
  publish(page, second)
  await page.shows(() => page.get('workshop', { page: '3' }))
  await expectFile(page, 'course/c.yaml', 'c2')
  await showsText(page, '~/course/b.yaml')
  await page.reload()
  await press(page, 'Keep mine: ~/course/a.yaml')
  expect(findTab(page.owner, 'course/b.yaml')?.text).toBe('# mine too')
  await press(page, 'Replace file: ~/course/b.yaml')
  await expectFile(page, 'course/b.yaml', 'b2')

  await exit(page)
  publish(page, { ...second, '2.md': '# Two\n\nNo typo.', 'c.yaml': 'c3' })
  await showsText(page, 'No typo.')
  await expectFile(page, 'course/c.yaml', 'c3')
  await expectFile(page, 'course/a.yaml', 'mine')
  await page.shows(async () =>
    expect((await keys<string>(store())).filter((key) => /^workshop/.test(key))).toHaveLength(1),
  )
  expect(page.text('workshop')).not.toContain('Keep mine')
})

it('SW5 offers to continue a folder with the same name and similar paths', async () => {
  const page = await renderPage({ spec })
  drop(page, course)
  await press(page, 'Next: Two')
  await expectFile(page, 'course/a.yaml', 'a1')
  await exit(page)
  drop(page, course)
  await press(page, 'Continue', 'workshop-dialog')
  await showsText(page, 'A tpyo')
  drop(page, course)
  await press(page, 'Start again', 'workshop-dialog')
  await page.shows(() => page.get('workshop', { page: '1' }))
  drop(page, { 'other.md': '# Another course' })
  await showsText(page, 'Another course')
})

it('SW5 offers to continue a dropped course that has an app, and copies it only on request', async () => {
  const page = await renderPage({ spec })
  const texts = { ...course, 'a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}' }
  drop(page, texts)
  await showsText(page, 'One')
  await exit(page)
  void openDrop(page.session, { entries: [], files: filesOf(texts) }, async () => false)
  await page.shows(() => page.within('workshop-dialog').role('button', 'Continue'))
  expect(await readFile(page.session, 'course/a.yaml')).toBeUndefined()
  await press(page, 'Open as an app', 'workshop-dialog')
  await expectFile(page, 'course/a.yaml', 'ConfigMap')
})

it('goes to the later page that a link names, unless the student only continues', async () => {
  const page = await renderPage({ spec })
  const tree = ['1.md', '2.md', '3.md'].map((path) => ({ path, type: 'blob', sha: path }))
  const fetching = vi.spyOn(globalThis, 'fetch').mockImplementation(async (address) => {
    const [, number] = /(\d)\.md$/.exec(String(address)) ?? []
    return new Response(number ? `# Week ${number}` : JSON.stringify({ tree }))
  })
  const open = (name: string) =>
    page.owner.features.openWorkshop?.({ url: `https://github.com/me/course/blob/main/${name}` })
  const showsPage = (number: string) => page.shows(() => page.get('workshop', { page: number }))
  void open('1.md')
  await page.click(await page.shows(() => page.byText('Allow site')))
  await showsPage('1')
  await exit(page)
  void open('2.md')
  await showsPage('2')
  await press(page, 'Next: Week 3')
  await exit(page)

  const opening = vi.spyOn(page.owner.features, 'openWorkshop')
  await page.click('learn')
  await page.click(page.byText('Open workshop…'))
  await page.click(await page.shows(() => page.byText('Continue on page 3')))
  await page.shows(() => expect(opening).toHaveResolved())
  await showsPage('3')
  fetching.mockImplementation(
    async () => new Response('', { status: 403, headers: { 'x-ratelimit-remaining': '0' } }),
  )
  void open('2.md')
  await showsPage('2')
})

it('requests persistent storage once work begins, and warns of a refusal', async () => {
  const page = await renderPage({ spec })
  const persist = vi.fn(async () => false)
  Object.defineProperty(navigator, 'storage', { value: { persist }, configurable: true })
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'storage'))
  drop(page, course)
  await showsText(page, 'One')
  expect(persist).not.toHaveBeenCalled()
  await press(page, 'Next: Two')
  await showsText(page, 'This browser may delete your work')
  expect(persist).toHaveBeenCalledOnce()
})

const version11 = '../../../testing/stored/testdata/6043a78a/browser.json'
const withUrl = (url: string) => (text: string) =>
  text.replace('"url": "example"', `"url": "${url}"`)

it("continues the workshop of 6043a78a at GitHub's rate limit", async () => {
  const page = await renderPage({ spec })
  await storeSample(version11, withUrl('https://github.com/teacher/example'))
  vi.spyOn(globalThis, 'fetch').mockImplementation(
    async () => new Response('', { status: 403, headers: { 'x-ratelimit-remaining': '0' } }),
  )
  void page.owner.features.openWorkshop?.({ url: 'github.com/teacher/example/' })
  await page.click(await page.shows(() => page.byText('Allow site')))
  await showsText(page, 'Give the pods one address')
})

it('updates the workshop of 6043a78a', async () => {
  const page = await renderPage({ spec })
  await storeSample(version11, withUrl(url))
  publish(page, { 'README.md': '# A', 'deploy/README.md': '# New text', 'deploy/web.yaml': '# 2' })
  await page.shows(() => page.get('workshop', { page: '2' }))
  await expectFile(page, 'example/deploy/web.yaml', '# 2')
  await expectFile(page, 'site/index.html', 'Grüße v1')
})

it('continues the workshop of ddbf0ade0, with its later text and the edited file', async () => {
  const page = await renderPage({ spec })
  await storeSample('../../../testing/stored/testdata/ddbf0ade0/browser.json')
  await page.click('learn')
  await page.click(page.byText('Open workshop…'))
  await page.click(await page.shows(() => page.byText('Continue on page 2')))
  await showsText(page, 'Fassung zwei')
  await expectFile(page, 'kurs/02-deploy/web.yaml', '# meine Änderung')
})

it('opens a workshop that was stored with an unanswered question about a file', async () => {
  const page = await renderPage({ spec })
  await storeSample('testdata/updated.json')
  await page.click('learn')
  await page.click(page.byText('Open workshop…'))
  await page.click(await page.shows(() => page.byText('Continue on page 2')))
  await expectFile(page, 'course/edited.yaml', 'mine')
  await press(page, /^Replace file/)
  await expectFile(page, 'course/edited.yaml', 'edition2')
})
