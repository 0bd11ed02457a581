import { beforeEach, expect, it } from 'vitest'
import { withoutAddOns } from '../../../lab/spec'
import { web } from '../../../testing/page/manifests'
import { type Page, renderPage } from '../../../testing/page/page'

let page: Page

const deployment = () => page.get('owner-card', { kind: 'Deployment' })
const replicaSets = () => page.texts('owner-card', { kind: 'ReplicaSet' })
const ownerWire = () => page.all('wire-tag', { key: /^owner:.*>.*replicasets/ })[0]!
const arrange = (name: string) =>
  page.click(page.within('arrangement').select(`[data-arrangement="${name}"]`))

async function rollOut(image: string): Promise<void> {
  await page.apply(web(3, image))
  await page.advance('1m')
}

beforeEach(async () => {
  page = await renderPage({ spec: { ...withoutAddOns, masters: 1 } })
  await rollOut('nginx:1.27')
})

it('shows a rollout, its revisions and their pods, and stays selected after a reload', async () => {
  await arrange('ownership')
  expect(deployment().dataset.doing).toContain('all 3 available')
  expect(replicaSets()).toHaveLength(1)
  expect(page.readyPods('web-')).toHaveLength(3)

  await rollOut('nginx:no-such')
  expect(deployment().dataset.doing).toContain('1 of 3 updated')
  expect(replicaSets()).toHaveLength(2)
  expect(replicaSets()[0]).toContain('nginx:no-such')
  expect(page.pods({ revision: 'v1' })).toHaveLength(3)
  expect(page.pods({ revision: 'v2' })).toHaveLength(1)

  await rollOut('nginx:1.28')
  expect(page.text('older-revisions')).toBe('2 older revisions')
  expect(replicaSets()).toEqual([expect.stringContaining('nginx:1.28')])
  await page.click('older-revisions')
  expect(replicaSets()).toHaveLength(3)
  await page.click(ownerWire())
  expect(page.text('verdict')).toContain('Deployment web created ReplicaSet web-')

  await page.reload()
  expect(page.get('graph').dataset.arrangement).toBe('ownership')
})

it('can be opened, searched and navigated by keyboard', async () => {
  await page.press('a')
  await page.press('/')
  expect(document.activeElement).toBe(page.get('search'))
  await page.press('web')
  expect(page.all('found')[0]!.ariaSelected).toBe('true')
  await page.press('{Enter}')
  expect(page.get('inspector').dataset.kind).toBe('deployment')
  await page.press('{Escape}')

  await page.moveFocus('{Tab}', deployment())
  await page.moveFocus('{ArrowRight}', ownerWire())
  await page.moveFocus('{ArrowRight}', page.get('owner-card', { kind: 'ReplicaSet' }))
  await page.press('{ArrowRight}{ArrowRight}')
  expect(page.pods()).toContain(document.activeElement)
})

it('applies the label filter that was set in the machines view', async () => {
  await page.apply(web(2, 'nginx:1.27').replaceAll('web', 'shop'))
  await page.choose('page-menu-toggle', 'filter')
  await page.fill(page.get('filter-label'), 'app=shop')
  await page.press('{Escape}')
  await arrange('ownership')
  expect(deployment().dataset.name).toBe('shop')
})
