import { expect, it } from 'vitest'
import { millis, seconds } from '#engine/sim/time'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'
import { textOf } from '../../../testing/page/queries'

/** One pod of this app serves 5 requests per second at its CPU limit. */
const app = web(1, 'registry.k8s.io/hpa-example').replace(
  '          ports:',
  '          resources: { requests: { cpu: 200m }, limits: { cpu: 500m } }\n          ports:',
)

it('shows how traffic adds pods until the latency falls, and when they are removed', async () => {
  const page = await renderPage({ spec: { metrics: true, masters: 1 } })
  const autoscaler = () => page.get('workload', { kind: 'HorizontalPodAutoscaler' })
  const readyReplicas = () => Number(page.get('deployment').dataset.ready)
  const latency = () => Number(page.within('inspector').get('latency').dataset.micros)
  await page.apply(app)
  await page.act(page.get('deployment'), 'Autoscale web…')
  await page.fill(page.role('textbox', 'Maximum replicas'), '4')
  await page.click(page.within('action-dialog').role('button', 'Autoscale web'))
  await page.advance('2m')
  expect(textOf(autoscaler())).toMatch(/cpu [01]%(, target| \/) 50%/)

  await page.click(autoscaler())
  await page.click('autoscaler-traffic')
  await page.user.selectOptions(page.get('traffic-rate'), '10')
  await page.click('traffic-start')
  await page.advance('10s')
  expect(latency()).toBeGreaterThan(seconds(1))
  await page.advance('2m')
  expect(readyReplicas()).toBe(4)
  expect(latency()).toBeLessThan(millis(500))
  expect(page.pods()[0]!.title).toMatch(/CPU: \d+m used, 200m requested/)
  expect(document.querySelectorAll('[data-meter="used cpu"]')).toHaveLength(3)

  await page.click(autoscaler())
  await page.click(page.within('inspector').get('traffic-stop'))
  await page.advance('1m')
  expect(textOf(autoscaler())).toMatch(/down to \d+ in 4:\d\d/)
  await page.advance('4m')
  expect(readyReplicas()).toBe(4)
  await page.advance('1m')
  expect(readyReplicas()).toBe(1)
  await page.click('show-chart')
  await page.shows(() => expect(page.text('chart')).toMatch(/1 of 1peak 4.*target 50%/))
})
