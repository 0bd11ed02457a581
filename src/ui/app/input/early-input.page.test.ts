import { expect, it, onTestFinished } from 'vitest'
import { defaultSpec } from '#engine/lab/spec/spec'
import { clearBrowserStorage, closePage, mountPage } from '../../../testing/page/lifecycle'
import { web } from '../../../testing/page/manifests'
import { renderPage, TestPage } from '../../../testing/page/page'
import { captureInput } from './capture-input'

const app = (name: string): string => web(1, 'nginx:1.27').replaceAll('web', name)

/** Returns whether the browser's default action would follow. */
const dispatch = (type: string, fields: object): boolean =>
  document.body.dispatchEvent(Object.assign(new Event(type, { cancelable: true }), fields))

const paste = (text: string): boolean =>
  dispatch('paste', { clipboardData: { getData: () => text } })

it('SW7: pastes, drops and keys from before their handlers have loaded arrive in order', async () => {
  await closePage()
  await clearBrowserStorage()
  const element = document.body.appendChild(document.createElement('div'))
  const { page: owner, root } = mountPage(element, {
    spec: { ...defaultSpec, masters: 1 },
    id: undefined,
  })
  onTestFinished(() => {
    root.unmount()
    owner.close()
    element.remove()
  })
  // React renders in a later task, so only these listeners exist.
  captureInput(owner)
  paste(app('one'))
  const dataTransfer = { types: ['Files'], items: [], files: [new File([app('two')], 'two.yaml')] }
  expect(dispatch('drop', { dataTransfer })).toBe(false)
  paste(app('three'))
  dispatch('keydown', { key: 'Enter', ctrlKey: true })
  paste(app('four'))
  dispatch('keydown', { code: 'KeyK', ctrlKey: true })
  for (const key of 'drain') dispatch('keydown', { key })

  const page = new TestPage(owner)
  const names = () => page.all('tab').map(({ dataset }) => dataset.name)
  await page.shows(() =>
    expect(names().slice(1)).toEqual(['one.yaml', 'two.yaml', 'three.yaml', 'four.yaml']),
  )
  await page.untilReady('three', 1)
  expect(page.pods()).toHaveLength(1)
  expect(page.within('palette').select('input')).toHaveProperty('value', 'drain')
})

it("SW7: a command line doesn't overtake one that waits for the editor's tabs", async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  await page.click('terminal-toggle')
  await page.until(() => expect(page.text('terminal-screen')).toContain('~ $'))
  await page.write(app('edited'))
  page.within('terminal-screen').select('textarea').focus()
  await page.user.paste('a=6\necho $((a*7))nd\n')
  await page.until(() => expect(page.text('terminal-screen')).toContain('42nd'), { within: '10s' })
})
