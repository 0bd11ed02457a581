import { describe, expect, it } from 'vitest'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { web } from '../../../testing/page/manifests'
import { renderPage, type TestPage } from '../../../testing/page/page'

const denyIngressPolicy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: closed
spec:
  podSelector:
    matchLabels:
      app: web
`

const ingress = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
spec:
  rules:
    - host: shop.example.com
      http:
        paths:
          - path: /shop
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 80
`

let page: TestPage

const responseStatus = () => page.get('connection-answer').dataset.status
const fieldValue = (testId: string) => (page.get(testId) as HTMLInputElement).value
const lastFault = () => page.texts('hop', { fault: 'true' }).at(-1)

async function sendTo(address: string): Promise<void> {
  await page.click('connection-edit')
  await page.fill(page.get('connection-to'), address)
  await page.click('connection-run')
}

/** The editor would take the panel's place. */
const applyInTerminal = (manifest: string) =>
  page.command({
    type: 'typeLine',
    session: 'test',
    line: `kubectl apply -f - <<EOF\n${manifest}\nEOF`,
  })

async function sendFrom(source: string): Promise<void> {
  await page.user.selectOptions(page.get('connection-from'), source)
  await page.click('connection-run')
}

async function openWithTwoPods(spec?: Partial<ClusterSpec>): Promise<void> {
  page = await renderPage({ spec: { masters: 1, workers: 2, ...spec } })
  await page.apply(web(2, 'nginx:1.27'))
  await page.advance('30s')
}

it("shows a request's hops by keyboard, and where a NetworkPolicy drops it", async () => {
  await openWithTwoPods()
  await page.press('c')
  expect(document.activeElement).toBe(page.within('connection-test').role('combobox', /^To/))
  await page.press('web.default{Enter}')
  expect(responseStatus()).toBe('200')
  expect(page.text('hop', { type: 'service' })).toContain('one of 2 endpoints')
  expect(page.text('hop', { type: 'server' })).toContain('answered on port 80')
  expect(page.text('way-mark', { stop: 'service:kube-system/kube-dns' })).toBe('1')
  expect(page.has('way-mark', { stop: 'service:default/web' })).toBe(true)
  expect(page.has('way-mark', { stop: /^pod:default\/web-/ })).toBe(true)

  await applyInTerminal(denyIngressPolicy)
  await page.advance('10s')
  await page.press('{Enter}', page.get('connection-edit'))
  expect(fieldValue('connection-from')).toMatch(/^pod\/default\/web-/)
  await sendFrom('Your computer')
  expect(lastFault()).toContain('only inside the cluster')
  await page.click('connection-edit')
  await sendFrom('A shell on a worker')
  expect(lastFault()).toContain('NetworkPolicy closed')
  expect(page.text('connection-mend')).toContain('Add a NetworkPolicy')
  expect(page.all('way-mark', { fault: 'true' })).toHaveLength(1)

  await page.press('{Escape}')
  expect(page.has('connection-test')).toBe(false)
  expect(page.has('way-mark')).toBe(false)
})

it("shows the hops of a request from a Service's inspector, and through an Ingress", async () => {
  await openWithTwoPods({ ingress: true })
  await page.act(page.get('service', { name: 'web' }), 'Show details')
  await page.click(page.within('inspector').get('send-request'))
  await page.click(page.within('inspector').get('show-steps'))
  expect(page.text('connection-edit')).toContain('web.default')
  expect(responseStatus()).toBe('200')
  expect(page.text('hop', { type: 'service' })).toContain('one of 2 endpoints')
  expect(page.has('way-mark', { stop: 'service:default/web' })).toBe(true)

  await page.apply(ingress)
  await page.advance('1m')
  await page.act(page.get('gate', { name: 'shop', state: 'open' }), 'Test a connection')
  expect(fieldValue('connection-to')).toBe('shop.example.com/shop')
  await page.click('connection-run')
  expect(page.text('hop', { type: 'rule' })).toContain('leads to Service web')
  expect(page.texts('hop', { type: 'server' })[0]).toContain('web-')
  expect(page.has('way-mark', { stop: /^object:/ })).toBe(true)
  expect(page.text('connection-mend')).toContain('rewrite-target')
  await sendTo('shop.example.com/cart')
  expect(responseStatus()).toBe('404')
  expect(page.text('connection-mend')).toContain('Add a rule for the path /cart')

  await applyInTerminal(web(0, 'nginx:1.27'))
  await page.advance('10s')
  await sendTo('shop.example.com/shop')
  expect(page.text('connection-answer')).toContain('Failed with 503')
})

it('reports the failed lookup without CoreDNS, and reaches the Service by its IP address', async () => {
  await openWithTwoPods()
  await page.act(page.readyPods('web-')[0]!, 'Test a connection')
  await page.fill(page.get('connection-to'), 'web')
  await page.click('connection-run')
  expect(responseStatus()).toBe('200')
  const [clusterIp] = /10\.96\.\d+\.\d+/.exec(page.text('hop', { type: 'name' }))!

  await page.press('{Control>}k{/Control}')
  await page.fill(page.within('palette').role('combobox'), 'scale coredns to 0')
  await page.click(page.role('option', /^Scale Deployment coredns in kube-system to 0/))
  await page.advance('30s')
  await page.click('connection-run')
  expect(lastFault()).toContain('No name server answered')
  await sendTo(clusterIp)
  expect(responseStatus()).toBe('200')
})

describe('continuous traffic', () => {
  it('shows the requests that fail in a rollout without a probe or a preStop hook', async () => {
    await openWithTwoPods()
    await page.act(page.get('service', { name: 'web' }), 'Test a connection')
    expect(fieldValue('connection-to')).toBe('web.default')
    expect(fieldValue('traffic-rate')).toBe('5')
    await page.user.selectOptions(page.get('traffic-rate'), '200')
    await page.click('traffic-start')
    await page.advance('5s')
    expect(page.text('traffic')).toMatch(/All \d{3,} answered/)
    expect(page.text('traffic')).toContain('From a shell on worker-1')
    expect(page.get('traffic').dataset.failed).toBe('0')
    await page.click('connection-run')
    expect(page.has('way-mark', { stop: /^pod:/ })).toBe(true)
    // The traffic's statistics would push the answer out of a low panel.
    expect(page.get('connection-answer').compareDocumentPosition(page.get('traffic'))).toBe(
      Node.DOCUMENT_POSITION_FOLLOWING,
    )

    await page.apply(web(2, 'nginx:1.28'))
    await page.advance('40s')
    expect(page.has('traffic-failure')).toBe(true)
    expect(page.text('traffic')).toContain('None failed in the last 10 s')
    expect(page.has('way-mark', { stop: /^pod:/ })).toBe(false)
    await page.click('traffic-stop')
    expect(page.has('traffic')).toBe(false)
  })

  it("shows failures after a zone's power cut, until its pod is no longer an endpoint", async () => {
    await openWithTwoPods({ masters: 3 })
    await page.act(page.get('service', { name: 'web' }), 'Test a connection')
    await page.user.selectOptions(page.get('connection-from'), 'worker-1')
    await page.user.selectOptions(page.get('traffic-rate'), '10')
    await page.click('traffic-start')
    await page.advance('5s')
    expect(page.text('traffic')).toContain('10 per second')
    expect(page.text('traffic')).toContain('From worker-1')
    expect(page.has('traffic-failure')).toBe(false)

    await page.act(page.machine('worker-2'), 'Power off zone b')
    await page.advance('20s')
    expect(page.has('traffic-failure')).toBe(true)
    expect(page.text('traffic')).toContain('% answered')
    await page.advance('2m')
    expect(page.get('service', { name: 'web' }).dataset.endpoints).toBe('1')
    expect(page.get('traffic').querySelector('.text-green')).not.toBeNull()

    await page.act(page.machine('worker-2'), 'Power on zone b')
    await page.advance('30s')
    expect(page.machine('worker-2').dataset.ready).toBe('True')
  })
})
