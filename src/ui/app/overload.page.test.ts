import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'
import { activeTab, tabsStore } from '../editor/tabs/tabs'

const tier = (name: string, annotations: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {annotations: {${annotations}}, labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: main, image: acme/${name}, resources: {limits: {cpu: 500m}}}]
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 80}]}}
`
const app = (behavior: string) =>
  `${tier('web', 'kubarium.io/calls: api')}---${tier('api', `kubarium.io/behavior: "${behavior}"`)}`

it('makes the back tier heavy in Details, and names it as the bottleneck', async () => {
  const spec = { masters: 1, workers: 1 }
  const page = await renderPage({ spec, settings: { arrangement: 'app' } })
  const text = () => activeTab(tabsStore(page.owner).getState()).text
  const send = (perSecond: number) =>
    page.command({ type: 'startTraffic', from: 'outside', url: 'http://web.default', perSecond })
  await page.apply(app('delay=1ms, colour=red'))
  await page.untilReady('api-', 1)

  await page.click(page.readyPods('api-')[0]!)
  await page.shows(() => expect(page.text('behavior-form')).toContain('has no known key'))
  await page.click(page.role('button', 'Heavy'))
  await page.fill(page.role('textbox', /Wait per request/), 'long')
  await page.click(page.role('button', 'Write to manifest'))
  expect(page.text('behavior-form')).toContain('“delay=long” has a bad value')
  expect(text()).toBe(app('delay=1ms, colour=red'))
  await page.fill(page.role('textbox', /Wait per request/), '2ms')
  await page.click(page.role('button', 'Write to manifest'))
  await page.shows(() => expect(text()).toBe(app('delay=2ms, colour=red, cpu=50ms')))
  await page.click('undo')
  await page.shows(() => expect(text()).toBe(app('delay=1ms, colour=red')))

  await page.apply(app('cpu=50ms'))
  await page.advance('20s')
  await send(8)
  await page.advance('15s')
  expect(page.text('visitors')).toContain('All succeed')
  expect(page.session.lab.get()!.bottlenecks).toBeUndefined()

  await send(12)
  await page.advance('15s')
  await page.wait(10_000)
  expect(page.text('visitors')).toMatch(/Slow: [1-3]/)
  expect(page.pods({ queue: /./ }).map(({ dataset }) => dataset.name)).toEqual([
    expect.stringMatching(/^api-/),
  ])
  expect(page.text('queue')).toMatch(/^Bottleneck, \d+ waiting$/)
  expect(page.text('narrator')).toContain('Requests to api wait because 1 pod is at its CPU limit.')
  expect(page.texts('phase').join()).toContain('api overloaded')

  await send(1)
  await page.advance('20s')
  expect(page.text('narrator')).toContain('api has caught up.')
  await page.wait(10_000)
  expect(page.has('queue')).toBe(false)
})
