import { beforeEach, expect, it } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage, type TestPage } from '../../../testing/page/page'

const brokenRoutes = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: site }
spec: { defaultBackend: { service: { name: wbe, port: { number: 80 } } } }
---
apiVersion: v1
kind: Service
metadata: { name: empty }
spec: { selector: { app: nowhere }, ports: [{ port: 80 }] }
`

const barePod = `apiVersion: v1
kind: Pod
metadata: { name: tool }
spec: { containers: [{ name: tool, image: 'nginx:1.28' }] }
`

/** A Deployment of an unknown image, and its Service. Only `store` runs on worker-2. */
const standIn = ([name, calls]: [string, string]) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} }, annotations: { kubarium.io/calls: '${calls}' } }
    spec:
      nodeName: worker-${name === 'store' ? 2 : 1}
      containers: [{ name: app, image: 'acme/${name}:1', ports: [{ containerPort: 80 }] }]
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }`

let page: TestPage

const card = (object: string) => page.get('app-card', { object })
const textOf = (object: string) => page.text('app-card', { object })

async function rollOut(image: string): Promise<void> {
  await page.apply(web(3, image))
  await page.advance('1m')
}

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1, workers: 2 } })
  await rollOut('nginx:1.27')
  await page.press('a', document.body)
})

it('shows a rollout, loose ends and a dead pod, and stays selected after a reload', async () => {
  expect(textOf('Deployment/web')).toContain('wants 3')
  expect([page.pods().length, page.has('socket')]).toEqual([3, false])
  expect(page.get('app-wire', { from: 'Service/web' }).dataset.to).toBe('Deployment/web')

  await rollOut('nginx:no-such')
  expect(page.texts('app-row')).toEqual([
    'ReplicaSet, revision 1 · nginx:1.27 wants 3',
    'ReplicaSet, revision 2 · nginx:no-such wants 1',
  ])
  expect(page.pods({ revision: 'rev 2' })).toHaveLength(1)
  await rollOut('nginx:1.28')
  expect(page.texts('app-row')).toEqual(['ReplicaSet, revision 3 · nginx:1.28'])

  await page.apply(brokenRoutes)
  await page.advance('5s')
  const looseEnds = page.all('app-wire', { broken: 'true' }).map(({ dataset }) => dataset.to)
  expect(looseEnds.sort()).toEqual(['Service/wbe', 'none'])
  expect(textOf('Service/wbe')).toContain('Did you mean web?')
  expect(textOf('Service/empty')).toContain('matches no pods')

  await page.apply(barePod)
  await page.advance('15s')
  expect(textOf('Pod/tool')).toContain('tool Ready')

  await page.click(page.role('button', 'Power off worker-1'))
  expect(page.select('.arranged-stage > style').textContent).toContain('[data-node="worker-1"]')
  expect(page.pods({ node: 'worker-1' })[0]!.dataset.look).toBe('off')
  expect(textOf('Deployment/web')).toContain(' lost')

  await page.reload()
  expect(page.get('graph').dataset.arrangement).toBe('app')
})

it('can be searched, navigated and filtered by keyboard', async () => {
  await page.press('/')
  await page.press('web')
  await page.press('{Enter}')
  expect(page.get('inspector').dataset.kind).toBe('deployment')
  await page.press('{Escape}')

  await page.moveFocus('{Tab}', card('Deployment/web'))
  await page.moveFocus('{ArrowDown}', page.get('app-row'))
  await page.press('{ArrowDown}')
  expect(page.pods()).toContain(document.activeElement)
  await page.moveFocus('{ArrowLeft}', card('Service/web'))
  await page.press('{Enter}')
  expect(page.has('menu')).toBe(true)
  await page.press('{Escape}')

  await page.apply(web(2, 'nginx:1.27').replaceAll('web', 'shop'))
  await page.settle()
  await page.press('/')
  await page.moveFocus('{Tab}', page.get('filter'))
  await page.press('{Enter}')
  await page.moveFocus('{Tab}', page.within('filter-panel').get('filter-label'))
  await page.press('app=shop{Escape}')
  expect(page.text('filter-count')).toBe('2 of 5 pods')
  expect(page.pods()).toHaveLength(2)
  await page.moveFocus('{Tab}', page.select('[data-chip="label"]'))
  await page.press('{Enter}')
  expect(page.pods()).toHaveLength(5)
})

it('folds a wired app, and shows which workload is down and which ones suffer', async () => {
  const calls = { front: 'api', api: 'store, ads optional', store: '', ads: '', idle: 'store' }
  await page.apply(Object.entries(calls).map(standIn).join('\n---\n'))
  await page.advance('30s')
  expect(card('Deployment/api').contains(card('Service/api'))).toBe(true)
  expect(page.get('app-wire', { from: 'Service/api' }).dataset.to).toBe('Deployment/api')
  expect(page.get('app-wire', { from: 'Deployment/front' }).dataset.to).toBe('Service/api')
  await page.click(card('Deployment/front'))
  await page.moveFocus('{ArrowLeft}', card('Service/front'))

  await page.command({ type: 'powerOff', machine: 'worker-2' })
  const troubles = () =>
    Object.keys(calls).map((name) => card(`Deployment/${name}`).dataset.trouble)
  expect(troubles()).toEqual([undefined, undefined, 'down', undefined, undefined])
  await page.command({
    type: 'startTraffic',
    from: 'worker-1',
    url: 'http://front.default/',
    perSecond: 1,
  })
  await page.advance('1m')
  expect(troubles()).toEqual(['suffering', 'suffering', 'down', undefined, undefined])
})
