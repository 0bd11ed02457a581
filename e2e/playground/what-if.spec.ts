import { expect, test } from '@playwright/test'
import { Playground } from '../support/page'

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 1 # enough for now
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
        - name: shop
          image: acme/shop:1.0
          ports: [{containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {type: NodePort, selector: {app: shop}, ports: [{port: 8080}]}
`

test.use({ serviceWorkers: 'allow' })

test('offline, a report is watched, and its fix is applied and compared', async ({
  page,
  context,
}) => {
  const scripts: string[] = []
  page.on('request', (request) => scripts.push(request.url()))
  const playground = new Playground(page)
  await playground.open('/', { spec: { masters: 1, workers: 2, zones: [] } })
  await playground.apply(manifest)
  const report = page.getByTestId('what-if')
  const row = (id: string) => page.locator(`[data-testid="experiment"][data-id^="${id}"]`).first()
  const untilDone = () => expect(report).toHaveAttribute('data-phase', 'done')
  const button = (name: string | RegExp) => page.getByRole('button', { name })

  await page.getByTestId('visitors-open').click()
  await expect(button('What if?')).toBeVisible()
  expect(scripts.filter((url) => /what-if|trial-/.test(url))).toEqual([])
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await context.setOffline(true)
  await button('What if?').press('Enter')
  await untilDone()
  await expect(report).toContainText(/shop has one pod.*down for 5\smin/)

  await row('power-off').press('Enter')
  await expect(page.getByTestId('experiment-details')).toContainText('loses power?')
  await page
    .getByTestId('spot')
    .getByRole('button', { name: /^Watch/ })
    .press('Enter')
  await expect(button('Start the failure')).toBeFocused()
  await expect(page.locator('[data-testid="machine"][data-power="off"]')).toHaveCount(0)
  await page.keyboard.press('Enter')
  await expect(page.getByTestId('visitors')).toHaveAttribute('data-state', 'failing')
  await button('Back to the report').click()
  await expect(report).toHaveAttribute('data-phase', 'done')
  await expect(page.locator('[data-testid="machine"][data-power="off"]')).toHaveCount(0)
  await expect(page.getByTestId('weak-spot')).toHaveCount(1)

  const storedText = () =>
    Object.values(localStorage)
      .filter((text) => text.includes('enough'))
      .join()
  await button('Show diff').press('Enter')
  await expect(report.getByTestId('diff')).toContainText('replicas: 2')
  const accept = report.getByRole('button', { name: /^Accept: Give shop 2 replicas/ })
  await accept.click()
  await report.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(() => page.evaluate(storedText)).toContain('replicas: 1 # enough for now')
  await accept.click()
  await expect
    .poll(() => page.evaluate(storedText))
    .toMatch(/replicas: 2 # enough for now.*readinessProbe/)
  await button('Apply and compare').click()
  await expect(report).toContainText('Before your change: 1.')
  await row('delete-pod').click()
  await expect(page.getByTestId('experiment-details')).toContainText(
    /No visit failed.*Before your change: Visits failed/,
  )
})
