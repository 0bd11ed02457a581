import { expect, type Page, test } from '@playwright/test'
import { Playground, web } from './page'

// The scenarios of src/testing/scenario/outages.test.ts, run through the page.

/** Requests per second for tests of long outages, which show up even at a low rate. */
const lowRequestRate = 50

/**
 * Starts continuous requests from worker-1 to the Service `web`. Returns the locator of their
 * results.
 */
async function startRequests(page: Page, playground: Playground, perSecond = 200) {
  await playground.act(playground.service('web'), /^Test a connection/)
  const panel = page.getByTestId('connection-test')
  await panel.getByLabel('From').selectOption('worker-1')
  await panel.getByLabel('Requests per second').selectOption(String(perSecond))
  await panel.getByTestId('traffic-start').click()
  const traffic = panel.getByTestId('traffic')
  await expect(traffic).toContainText(`${perSecond} per second`)
  await expect(traffic).toContainText('From worker-1')
  await expect(traffic).toContainText(/All \d{3,} answered/)
  return traffic
}

test('a rollout with a probe and a preStop hook loses no request', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  const probeAndHook = `          readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
          ports:`
  const gracefulWeb = (image: string) => web(2, image).replace('          ports:', probeAndHook)
  await playground.apply(gracefulWeb('nginx:1.27'))
  await playground.speed('10×')
  await expect(playground.readyPods('web-')).toHaveCount(2)
  const before = await playground.podNames()
  const traffic = await startRequests(page, playground)
  await playground.apply(gracefulWeb('nginx:1.28'))
  await expect
    .poll(async () => (await playground.podNames()).filter((name) => before.includes(name)).length)
    .toBe(0)
  await expect(playground.readyPods('web-')).toHaveCount(2)
  await expect(traffic).toHaveAttribute('data-failed', '0')
})

test("a power cut in one zone fails only that zone's share of the requests", async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(3, 'nginx:1.27'))
  await playground.speed('10×')
  await expect(playground.readyPods('web-')).toHaveCount(3)
  const traffic = await startRequests(page, playground, lowRequestRate)
  await playground.act(playground.machine('worker-2'), 'Power off zone b')
  await expect(page.getByTestId('traffic-failure')).toBeVisible()
  await expect(traffic).toContainText(/% answered/)
  // Once the Node is NotReady, its pod receives no more requests.
  await expect(playground.service('web')).toHaveAttribute('data-endpoints', '2')
  await playground.speed('60×')
  await expect(traffic.getByRole('img', { name: /^Latest 60 seconds: 0 failed/ })).toBeVisible()
  await playground.act(playground.machine('worker-2'), 'Power on zone b')
  await expect(playground.machine('worker-2')).toHaveAttribute('data-ready', 'True')
})

test('without CoreDNS, requests by name fail and requests by IP address work', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(2, 'nginx:1.27'))
  await playground.speed('10×')
  await expect(playground.readyPods('web-')).toHaveCount(2)
  await playground.act(playground.readyPods('web-').first(), /^Test a connection/)
  const panel = page.getByTestId('connection-test')
  const result = panel.getByTestId('connection-answer')
  const sendRequest = async (to: string) => {
    await panel.getByTestId('connection-to').fill(to)
    await panel.getByTestId('connection-run').click()
    await panel.getByTestId('connection-edit').click()
  }
  await sendRequest('web')
  await expect(result).toHaveAttribute('data-status', '200')
  const [, address = ''] =
    /(10\.96\.\d+\.\d+)/.exec((await result.locator('[data-type="name"]').textContent()) ?? '') ??
    []
  await page.keyboard.press('ControlOrMeta+K')
  await page.keyboard.type('scale coredns to 0')
  await page.getByRole('option', { name: 'Scale Deployment coredns in kube-system to 0' }).click()
  // Retry until the request fails, because CoreDNS keeps responding until its pods have terminated.
  await expect(async () => {
    await sendRequest('web')
    await expect(result).toBeVisible()
    const fault = result.locator('[data-fault="true"]').last()
    await expect(fault).toContainText('No name server answered', { timeout: 100 })
  }).toPass()
  await sendRequest(address)
  await expect(result).toHaveAttribute('data-status', '200')
})

test('a cloud cluster scales up for pending pods, and scales down again', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await page.keyboard.press('n')
  const form = page.getByTestId('set-up')
  await form.getByRole('button', { name: 'Customize…' }).click()
  await form.getByRole('radiogroup', { name: 'Load balancers' }).getByText('Cloud').click()
  await form.getByRole('button', { name: 'Start cluster' }).click()
  const provider = page.getByTestId('provider')
  await playground.expectNodesReady(6)
  const cpuHeavyWeb = (replicas: number) =>
    web(replicas, 'nginx:1.27').replace(
      '          ports:',
      '          resources: { requests: { cpu: "1500m" } }\n          ports:',
    )
  await playground.speed('10×')
  await playground.apply(cpuHeavyWeb(2))
  await playground.expectDeployed('web', 2)
  // No instance can be created while the provider's API rejects nearly all requests.
  await playground.act(provider, 'Throttle API')
  await expect(provider).toContainText('throttled')
  await playground.apply(cpuHeavyWeb(8))
  await expect(page.getByTestId('waiting')).toContainText('2 pending')
  await playground.act(provider, 'Restore API')
  await playground.speed('60×')
  const workers = page.locator('[data-testid="machine"][data-role="worker"]')
  await expect(workers).toHaveCount(4)
  await playground.expectDeployed('web', 8)
  await playground.apply(cpuHeavyWeb(1))
  // Check only the number of workers: the autoscaler may remove any idle worker, not just the
  // newest.
  await expect(workers).toHaveCount(3)
})
