import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'

const spec = { masters: 1 }

let page: TestPage

/** Waits until the panel is at a row, counted from 0, and the stage shows that row's moment. */
const showsRow = (position: number) =>
  page.shows(() => page.get('follow', { position: String(position), busy: 'false' }))

async function applyStepByStep(): Promise<void> {
  await page.click(page.role('button', 'More ways to apply'))
  await page.shows(() => page.role('menuitem', 'Apply step by step'))
  await page.click(page.role('menuitem', 'Apply step by step'))
}

it('Apply step by step steps forward and back, and resumes the clock when it is closed', async () => {
  page = await renderPage({ spec, run: { speed: 1 } })
  await applyStepByStep()
  await showsRow(0)
  expect(page.pods()).toHaveLength(0)
  for (const position of [1, 2, 3, 4]) {
    await page.press('{Enter}')
    await showsRow(position)
  }
  expect(page.pods()).not.toHaveLength(0)

  await page.click('follow-back')
  await showsRow(3)
  expect(document.activeElement).toBe(page.get('follow-back'))
  await page.click(page.all('follow-row')[1]!)
  await showsRow(1)
  await page.click(page.within('follow').role('button', 'What was written'))
  expect(page.text('follow-details')).toContain('spec.replicas')
  expect(page.pods()).toHaveLength(0)
  expect(page.all('follow-row')).toHaveLength(5)

  await page.click(page.within('follow').role('button', 'Close Explain'))
  expect(page.has('rewind')).toBe(false)
  expect(page.get('clock').dataset.speed).toBe('1')
  await page.untilReady('web-', 3)
})

it('moves the focus to Step forward for each story, not only for the first', async () => {
  page = await renderPage({ spec })
  for (const replicas of [1, 2]) {
    await page.write(web(replicas, 'nginx:1.27'))
    await applyStepByStep()
    await showsRow(0)
    expect(document.activeElement?.getAttribute('data-testid')).toBe('follow-next')
    await page.click(page.within('follow').role('button', 'Close Explain'))
    await page.settle()
  }
})

it('Apply step by step stops where the API server refused the manifest', async () => {
  page = await renderPage({ spec })
  await page.write(web(-1, 'nginx'))
  await applyStepByStep()
  await showsRow(0)
  expect(page.texts('request-stage')).toEqual([
    expect.stringMatching(/^Authentication.*kubernetes-admin/),
    expect.stringMatching(/^Authorization.*kubeadm:cluster-admins/),
    expect.stringMatching(/^Mutating admission/),
    expect.stringMatching(/^Validation: 422 Invalid.*spec.replicas/),
    'Validating admission: not reached',
    'etcd: not reached',
  ])
})

it('Explain leads from a replacement pod back to the power cut', async () => {
  page = await renderPage({ spec })
  await page.apply(web(1, 'nginx:1.27'))
  await page.settle()
  const { name: oldPod, node = '' } = page.readyPods('web-')[0]!.dataset
  const replacements = () => page.pods().filter(({ dataset }) => dataset.name !== oldPod)
  await page.act(page.machine(node), 'Power off')
  await page.advance('7m')

  await page.act(replacements()[0]!, 'Explain this pod')
  expect(page.texts('follow-row')[0]).toContain(`cut the power of ${node}`)
  expect(page.texts('follow-row')).toContainEqual(expect.stringContaining('ReplicaSet controller'))
  await page.click(page.all('follow-row')[0]!)
  await showsRow(0)
  expect({ ...page.machine(node).dataset }).toMatchObject({ power: 'off', ready: 'True' })
  expect(replacements()).toHaveLength(0)
  await page.click('follow-end')
  await page.shows(() => expect(replacements()).toHaveLength(1))
})

it('Explain on a machine lists what comes of its power cut, and steps on to the next effect', async () => {
  page = await renderPage({ spec })
  await page.act(page.machine('worker-1'), 'Power off')
  await page.act(page.machine('worker-1'), 'Explain this machine')
  await showsRow(1)
  expect(page.texts('follow-row')).toEqual([
    expect.stringMatching(/Its latest change.*cut the power/),
  ])
  await page.click('follow-end')
  await page.shows(() => expect(page.all('follow-row').length).toBeGreaterThan(1))
  await page.advance('2m')
  await page.click('follow-end')
  await page.shows(() => expect(page.text('follow')).toContain('NotReady'))
})
