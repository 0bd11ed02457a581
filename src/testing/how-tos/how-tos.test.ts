// Follows the how-tos in docs/develop: applies their code to the source, in memory, and runs the
// result. `examples` has the same code as files, so that the type check and the linter cover it.
import fs from 'node:fs'
import path from 'node:path'
import type { FunctionComponent } from 'react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { builtinEnvironments } from 'vitest/runtime'
import { defaultSpec } from '#engine/lab/spec/spec'
import { changedFiles, readHowTos, relocate, root } from './how-to'
import { loadProduct } from './load-product'

const howTos = readHowTos()
const product = await loadProduct(changedFiles(howTos))
const spec = { ...defaultSpec, masters: 1 }

/** Returns a module in a form that doesn't depend on its directory or on the order of its imports. */
function normalize(file: string, text: string) {
  const imports = /^import .* from '(\.\.|#).*\n/gm
  const fromRoot = (line: string) =>
    relocate(line, path.dirname(file), root).replace("'#", "'./src/")
  return {
    name: path.basename(file),
    imports: new Set(text.match(imports)?.map(fromRoot)),
    code: text.replace(imports, ''),
  }
}

it('the pages have the same code as the examples', () => {
  const directory = path.join(import.meta.dirname, 'examples')
  const examples = fs
    .readdirSync(directory)
    .map((name) => path.join(directory, name))
    .map((file) => normalize(file, fs.readFileSync(file, 'utf8')))
  const inPages = howTos
    .flatMap(({ newFiles }) => newFiles)
    // A component reads a setting that exists only once its how-to is applied.
    .filter(({ file }) => !/\.(test\.ts|tsx)$/.test(file))
    .map(({ file, text }) => normalize(path.join(root, file), text))
  expect(new Set(inPages)).toEqual(new Set(examples))
})

it.each(howTos.filter(({ title }) => !/^Adding (an action|a panel)$/.test(title)))(
  '$title: the commands print what the page shows',
  ({ commands }) => {
    expect(commands).not.toEqual([])
    const c = product.scenario(spec)
    c.boot()
    const { type } = product.workstationAt(c)
    for (const { line, output } of commands) {
      const { stdout, stderr } = type(line)
      expect(stdout + stderr, line).toBe(output)
    }
  },
)

it("Adding an action: a pod's menu has it, and Undo reverts it", async () => {
  const { Engine, extras, openSession, kubectl, actionsFor, undoLatest, noticeStore } = product
  const lab = new Engine({ spec, speed: 0, loadExtras: async () => extras, onFailure: expect.fail })
  const engine = { lab, transport: lab.transport, onFailure: () => {}, close: () => lab.close() }
  const page = product.pageFixture()
  const session = openSession(page, engine, { spec })
  page.run = new product.Run({ spec, id: undefined }, session)
  onTestFinished(() => session.close())
  const until = (assertion: () => void) => vi.waitFor(assertion, { timeout: 60_000 })
  const key = 'default/web'
  const labels = () => session.cluster.pods.get(key)?.metadata.labels
  await lab.booted
  expect(await kubectl(session, ['run', 'web', '--image=nginx'])).toBe(true)
  await until(() => expect(labels()).toBeDefined())

  const actions = actionsFor(session, { kind: 'pod', key })
  await actions.find(({ label }) => label === 'Mark as canary')?.run()
  expect(noticeStore(page).getState().notice?.text).toBe('Marked web as canary.')
  await until(() => expect(labels()?.track).toBe('canary'))

  undoLatest(session)
  await until(() => expect(labels()).not.toHaveProperty('track'))
})

it('Adding a panel: it shows the count, and stays folded after a reload', async () => {
  const browser = await builtinEnvironments.jsdom.setup(globalThis, {})
  const { createElement, createRoot, flushSync, PageProvider, pageFixture } = product
  const { PodCount } = product as unknown as { readonly PodCount: FunctionComponent }
  const roots: { unmount(): void }[] = []
  const loadPage = () => {
    const element = document.createElement('div')
    const root = createRoot(element)
    const props = { page: pageFixture(), children: createElement(PodCount) }
    flushSync(() => root.render(createElement(PageProvider, props)))
    roots.push(root)
    return element
  }
  onTestFinished(async () => {
    for (const root of roots) root.unmount()
    // React's scheduler reads `window` in its next tasks, and on a busy machine yields after each.
    for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate)
    await browser.teardown(globalThis)
  })

  const first = loadPage()
  expect(first.textContent).toBe('Pods0 in all namespaces')
  flushSync(() => first.querySelector('button')!.click())
  expect([first.textContent, loadPage().textContent]).toEqual(['Pods', 'Pods'])
})
