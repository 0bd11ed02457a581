import { beforeEach, expect, it } from 'vitest'
import { renderPage, type TestPage } from '../../testing/page/page'

let page: TestPage

const form = () => page.within('set-up')
const clickButton = (name: string | RegExp) => page.click(form().role('button', name))
const choosePreset = (id: string) => page.click(form().select(`[data-preset="${id}"]`))
const readyNodes = () => page.all('machine', { ready: 'True' })

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.choose('cluster-chip', 'new-cluster')
  await clickButton(/^More presets/)
})

it('validates a customized preset, and starts its cluster', async () => {
  await choosePreset('two')
  expect(page.text('quorum')).toContain('if either fails, the control plane stops')
  await clickButton('Customize…')
  await page.fill(form().role('textbox', /^Zones/), 'bad zone')
  expect(page.text('set-up')).toContain("isn't a valid zone name")
  expect(form().role('button', 'Start cluster')).toHaveProperty('disabled', true)
  await clickButton(/Presets/)
  await choosePreset('five')
  expect(page.text('set-up')).toContain('This replaces your current cluster')
  await clickButton('Customize…')
  await page.click(form().byText('Dual-stack (IPv4/IPv6)'))
  expect(page.text('set-up')).toContain('have IPv6 addresses, too')
  await page.fill(form().role('textbox', 'Workers'), '1')
  await page.press('{Enter}')

  expect(page.has('set-up')).toBe(false)
  expect(readyNodes()).toHaveLength(6)
  expect(page.machine('master-5').dataset.ready).toBe('True')
  expect(page.has('machine', { name: 'worker-2' })).toBe(false)
  const worker = page.session.cluster.nodes
    .all()
    .find(({ metadata }) => metadata.name === 'worker-1')
  expect(worker?.spec?.podCIDRs?.[1]).toMatch(/^fd00:10:244:/)
})

it('starts a cluster with external etcd', async () => {
  await choosePreset('external-etcd')
  expect(page.text('quorum')).toContain('three machines of its own')
  await clickButton('Start cluster')
  expect(readyNodes()).toHaveLength(6)
  expect(page.all('machine', { role: 'etcd' })).toHaveLength(3)
  expect(page.within(page.machine('master-1')).has('component', { name: 'etcd' })).toBe(false)
  expect(page.all('wire', { kind: 'link', ready: 'true' })).toHaveLength(9)

  const leader = () => page.get('machine', { role: 'etcd', etcdRole: 'leader' })
  const { name } = leader().dataset
  await page.act(leader(), 'Power off')
  await page.until(() => expect(leader().dataset.name).not.toBe(name))
  expect(page.all('wire', { kind: 'link', ready: 'false' })).toHaveLength(3)
})

it('starts a cluster whose provider hosts and hides the masters', async () => {
  await choosePreset('gke')
  await clickButton('Start cluster')
  expect(readyNodes()).toHaveLength(3)
  expect(page.all('machine', { name: /^gke-/ })).toHaveLength(3)
  expect(page.has('machine', { name: 'master-1' })).toBe(false)
  await page.click(page.role('button', /Look behind the curtain/))
  expect(page.text('machine', { name: 'master-1' })).toContain('hosted')
  await page.click(page.role('button', /Hide the masters/))
  expect(page.has('machine', { name: 'master-1' })).toBe(false)

  await page.act(page.get('provider'), 'Add worker…')
  const dialog = page.within('action-dialog')
  await page.click(dialog.byText('your own'))
  await page.click(dialog.role('button', 'Add worker'))
  expect(page.all('machine', { role: 'worker' })).toHaveLength(4)
  expect(page.has('machine', { name: 'worker-4' })).toBe(true)

  await page.click('provider')
  await page.fill(page.within('inspector').role('textbox', /^Load balancers/), '0')
  await page.press('{Enter}')
  expect(page.text('notice')).toContain('Load balancers: 0')
})

it("recognizes a course's preset, and drops its fields where they can't work", async () => {
  await choosePreset('killercoda')
  await choosePreset('minikube')
  expect(page.text('set-up')).not.toMatch(/are tainted|storage driver|terminal is on/)
  await clickButton('Start cluster')
  expect(page.session.spec).toMatchObject({ installer: 'minikube', zones: [] })
  await page.choose('cluster-chip', 'new-cluster')
  expect(form().select('[data-preset="minikube"]').dataset.selected).toBe('true')
  await page.fill(form().role('textbox', 'Workers'), '200')
  await page.press('{Tab}')
  expect(page.text('set-up')).toContain('no longer like minikube')
})
