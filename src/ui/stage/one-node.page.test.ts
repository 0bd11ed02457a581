import { expect, it } from 'vitest'
import { presets } from '#engine/lab/spec/presets'
import { examples } from '#teaching/lessons/examples/catalog'
import { withWorkersOf } from '#teaching/lessons/examples/example'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'
import { statusOf } from '../kinds/cluster/current-status'

async function openPreset(name: string) {
  const page = await renderPage({ spec: presets.find(({ id }) => id === name)?.spec })
  await page.apply(web(3, 'nginx:1.27'))
  await page.settle()
  return { page, status: () => statusOf(page.session).get().statements.join(' ') }
}

it('draws one card with all components and pods, which stop together', async () => {
  const { page, status } = await openPreset('minikube')
  expect(page.text('cluster-chip')).toContain('minikube · 1 node')
  expect(page.all('machine')).toHaveLength(1)
  expect(page.all('component')).toHaveLength(7)
  expect(page.pods({ node: 'minikube' })).toHaveLength(3)
  expect(page.all('wire', { kind: 'entrance', ready: 'true' })).toHaveLength(1)
  expect(status()).toContain('both the master and the only worker')
  const hints = examples.map((one) => withWorkersOf(page.session.lab.get(), one).watch).join()
  expect(hints).toMatch(/assumes several workers.*needs zones/)
  await page.act(page.machine('minikube'), 'Cut off from network')
  await page.advance('30s')
  expect(page.machine('minikube').dataset.physical).toBe('cut-off')
  expect(status()).toContain('Your computer is cut off from minikube')
  await page.act(page.machine('minikube'), 'Power off')
  await page.advance('30s')
  expect(status()).toContain('all pods have stopped')
  expect(page.text('service', { name: 'web' })).toContain('node down')
  expect(page.machine('minikube').title).not.toContain('times out')
  expect(JSON.stringify(page.session.lab.get())).not.toContain('keep running')
})

it('detects a worker that is cut off from a master without a load balancer', async () => {
  const { page, status } = await openPreset('killercoda')
  // The terminal runs on the master, so no wire leads there.
  expect(page.all('wire', { kind: 'entrance' })).toEqual([])
  await page.act(page.machine('node01'), 'Cut off from network')
  await page.advance('10s')
  expect(page.machine('node01').dataset.physical).toBe('cut-off')
  expect(page.machine('controlplane').dataset.physical).toBe('on')
  expect(status()).toContain("out of the control plane's reach on node01")
  expect(page.session.lab.get()?.deadlines).toMatchObject([{ type: 'nodeNotReady' }])
})
