import { expect, it } from 'vitest'
import { type ClusterSpec, withoutAddOns } from '../../../lab/spec'
import { web } from '../../../testing/page/manifests'
import { type Page, renderPage } from '../../../testing/page/page'
import { textOf } from '../../../testing/page/queries'

/** An Ingress, and a Gateway with an HTTPRoute. Both route to the Service `web`. */
const ingressAndGateway = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: site
spec:
  defaultBackend:
    service:
      name: web
      port:
        number: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: front
spec:
  gatewayClassName: kubarium
  listeners:
    - name: http
      protocol: HTTP
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: web
spec:
  parentRefs:
    - name: front
  rules:
    - backendRefs:
        - name: web
          port: 80
`

const serviceWithoutPods = `apiVersion: v1
kind: Service
metadata: { name: empty }
spec: { selector: { app: nowhere }, ports: [{ port: 80 }] }
`

let page: Page

const showTraffic = () =>
  page.click(page.within('arrangement').select('[data-arrangement="traffic"]'))
const wireTones = (key: string | RegExp) =>
  page.all('wire-tag', { key }).map(({ dataset }) => dataset.tone)

async function openWithThreePods(spec?: Partial<ClusterSpec>): Promise<void> {
  page = await renderPage({ spec: { ...withoutAddOns, masters: 1, workers: 2, ...spec } })
  await page.apply(web(3, 'nginx:1.27'))
  await page.advance('30s')
}

it("shows a Service's endpoints, which pod responded, and its Ingress and Gateway", async () => {
  await openWithThreePods({ ingress: true })
  await showTraffic()
  expect(page.all('endpoint-row', { service: 'default/web', state: 'ready' })).toHaveLength(3)
  await page.click(page.get('ask-service', { name: 'web' }))
  const { status, pod } = page.get('flow-answer').dataset
  expect(status).toBe('200')
  const tag = page.get('wire-tag', { key: `endpoint:default/web>${pod}` })
  expect(textOf(tag)).toMatch(/^200 · [\d.]+ ms$/)
  await page.click(tag)
  expect(page.text('verdict')).toContain(
    'web sends one in 3 requests here, because its labels match the selector app=web and it is ready.',
  )
  expect(page.text('wire-details')).toContain('80 → 80')

  await page.apply(ingressAndGateway)
  await page.advance('1m')
  expect(page.get('gate', { kind: 'Ingress' }).dataset.state).toBe('open')
  expect(page.get('gate', { kind: 'Gateway' }).dataset.state).toBe('open')
  expect(wireTones(/^gate:client>/)).toEqual(['calm', 'calm'])
  expect(wireTones(/^gate:\//)).toEqual(['calm', 'calm'])
  await page.click(page.get('wire-tag', { key: /^gate:\/.*\/ingresses\// }))
  expect(page.text('verdict')).toContain(
    'The ingress controller sends requests that match a rule of the Ingress',
  )
  await page.click(page.get('gate', { kind: 'Gateway' }))
  expect(page.text('inspector')).toContain('Gateway')
})

it('explains an unreachable endpoint and a Service without any, and cuts and heals a link', async () => {
  await openWithThreePods({ masters: 3 })
  const { node = '' } = page.readyPods('web-')[0]!.dataset
  await page.act(page.machine(node), 'Power off')
  await showTraffic()
  expect(page.texts('endpoint-row', { state: 'unreachable' })[0]).toContain(
    `${node} is off. The API still lists it as ready.`,
  )
  await page.apply(serviceWithoutPods)
  expect(page.text('no-endpoints')).toBe('the selector app=nowhere matches no pods')

  const key = 'entrance:lb-1>master-2'
  await page.click(page.get('wire-tag', { key }))
  expect(page.text('verdict')).toContain('The load balancer forwards requests to this API server')
  await page.click(page.select('[data-action="cut"]'))
  expect(page.text('verdict')).toMatch(/Cut since \d\d:\d\d:\d\d\. No traffic passes\./)
  expect(wireTones(key)).toEqual(['dead'])
  await page.click(page.select('[data-action="heal"]'))
  expect(page.text('verdict')).not.toContain('Cut')
  expect(wireTones(key)).toEqual(['calm'])
})

it('can be opened, navigated and filtered by keyboard', async () => {
  await openWithThreePods()
  await page.press('a')
  await page.press('a')
  await page.moveFocus('{Tab}', page.get('service', { name: 'web' }))
  await page.press('{ArrowRight}')
  expect(document.activeElement?.getAttribute('data-subject')).toMatch(
    /^wire:endpoint:default\/web>/,
  )
  await page.press('{Enter}')
  expect(page.has('menu')).toBe(true)
  await page.press('{Enter}')
  expect(page.text('verdict')).toContain('web sends one in 3 requests here')
  await page.press('{Escape}')

  await page.apply(web(2, 'nginx:1.27').replaceAll('web', 'shop'))
  await page.settle()
  await page.press('/')
  await page.moveFocus('{Tab}', page.get('filter'))
  await page.press('{Enter}')
  await page.moveFocus('{Tab}', page.within('filter-panel').get('filter-label'))
  await page.press('app!=web{Escape}')
  expect(page.text('filter-count')).toBe('2 of 5 pods')
  expect(page.all('endpoint-row')).toHaveLength(2)
  await page.moveFocus('{Tab}', page.select('[data-chip="label"]'))
  await page.press('{Enter}')
  expect(page.all('endpoint-row')).toHaveLength(5)
})
