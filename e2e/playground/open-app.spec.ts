import { expect, test } from '@playwright/test'
import { strToU8, zipSync } from 'fflate'
import { axeViolations } from '../support/axe'
import { choose, Playground, small, waitForSave } from '../support/page'

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec: {containers: [{name: site, image: "nginx:1.27"}]}
`
const service = `apiVersion: v1
kind: Service
metadata: {name: site}
spec: {selector: {app: site}, ports: [{port: 80}]}
`
const database = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers:
    - name: db
      image: postgres:16
      env: [{name: POSTGRES_PASSWORD, value: example}]
      volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
`
const repository = zipSync({
  'shop/README.md': strToU8('# Shop'),
  'shop/.github/workflows/ci.yml': strToU8('on: push'),
  'shop/chart/Chart.yaml': strToU8('apiVersion: v2\nname: shop\nversion: 1.0.0'),
  'shop/k8s/bad.yaml': strToU8('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: bad}\nwheels: 4'),
  'shop/k8s/deployment.yaml': strToU8(deployment),
  'shop/k8s/service.yaml': strToU8(service),
})

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test("a link to a repository's zip becomes an app, which a link to the run keeps", async ({
  page,
  browser,
}) => {
  const playground = new Playground(page)
  const url = 'https://files.example.io/shop.zip'
  const requests: string[] = []
  await page.route(url, (route, request) => {
    requests.push(request.url())
    return route.fulfill({
      headers: { 'access-control-allow-origin': '*' },
      body: Buffer.from(repository),
    })
  })
  await playground.goto(`/#open=${url}`, small)

  await test.step('the link asks for consent and for a candidate', async () => {
    await expect(page.getByRole('dialog')).toContainText('It applies nothing')
    expect(requests).toEqual([])
    await page.getByRole('button', { name: 'Allow site' }).click()
    await expect(page.getByTestId('candidate')).toHaveText([/k8s.*3 files/, /chart.*Helm chart/])
    expect(await axeViolations(page, '[role="dialog"]')).toEqual([])
    await page.getByTestId('candidate').first().press('Enter')
  })

  await test.step('App previews every file, and one press applies them', async () => {
    await expect(page.getByTestId('graph')).toContainText(/site.*site/)
    await expect(page.getByTestId('graph')).not.toContainText('Matches no pods')
    await page.getByTestId('left-out').click()
    await expect(page.getByRole('list', { name: 'Left out' })).toContainText('workflows/ci.yml')
    await page.getByTestId('left-out').click()
    await page.getByRole('row', { name: 'service.yaml' }).click()
    await page.getByTestId('apply').click()
    await expect(page.getByTestId('outcome')).toHaveText('1 refused, 2 created')
    await expect(page.getByTestId('graph')).toHaveAttribute('data-arrangement', 'machines')
    await page.getByRole('button', { name: 'bad.yaml, line 4' }).click()
    await expect(page.getByTestId('editor')).toContainText('wheels')
    expect(await axeViolations(page, '[data-testid="manifest"]')).toEqual([])
  })

  await test.step("a reload and a link have the app's files", async () => {
    await waitForSave(page)
    await page.reload()
    await expect(page.getByTestId('app-target')).toContainText('~/shop/k8s')
    await choose(page, 'share-menu', 'share')
    await page.getByRole('textbox', { name: /^A task or note/ }).press('Enter')
    await expect(page.getByTestId('notice')).toContainText('Link copied')
    const link = await page.evaluate(() => navigator.clipboard.readText())
    await page.close()
    const other = await browser.newPage({ serviceWorkers: 'block' })
    await new Playground(other).goto(link, small)
    await other.getByTestId('shared').getByRole('button', { name: 'Open' }).click()
    await other.getByRole('row', { name: 'deployment.yaml' }).click()
    await expect(other.getByTestId('editor')).toContainText('nginx:1.27')
    await expect(other.getByTestId('app-target')).toContainText('~/shop/k8s')
    expect(requests).toEqual([url])
    await other.close()
  })
})

test('Fix all makes a dropped app for a cloud run, and its visitors succeed @nightly', async ({
  page,
}) => {
  const playground = new Playground(page)
  const inShop = (text: string) => text.replace('{name: site}', '{name: site, namespace: shop}')
  const archive = zipSync({
    'k8s/deployment.yaml': strToU8(inShop(deployment).replace('nginx:1.27', 'notes:1.0')),
    'k8s/db.yaml': strToU8(database),
    'k8s/service.yaml': strToU8(inShop(service).replace('spec: {', 'spec: {type: LoadBalancer, ')),
  })
  await playground.open('/', { spec: { ...small.spec, storage: true } })
  await expect(page.getByTestId('apply')).toBeVisible()
  await page.evaluate(
    (bytes) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([new Uint8Array(bytes)], 'notes.zip'))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
    },
    [...archive],
  )
  await expect(page.getByTestId('app-target')).toBeVisible()
  await page.getByTestId('apply').click()
  await expect(page.getByTestId('announcements')).toContainText("Namespace shop doesn't exist.")
  await page.getByTestId('more-messages').click()
  await expect(page.getByTestId('obstacle')).toContainText("Namespace shop doesn't exist.")
  expect(await axeViolations(page, '[data-testid="narrator"]')).toEqual([])

  await page.getByRole('button', { name: 'Fix all' }).click()
  await expect(page.getByTestId('remedies')).toHaveText('Fixed 4 things.', { timeout: 60_000 })
  await expect(page.getByTestId('outcome')).toHaveCount(0)
  await page.getByTestId('visitors-toggle').click()
  await playground.until(page.getByTestId('visitors').getByText('All succeed'))
  await page.getByTestId('terminal-toggle').click()
  await expect(page.getByTestId('terminal-screen')).toContainText('lost+found')
  // The terminal was hidden while it printed, and opens scrolled to its prompt.
  await expect(page.locator('.xterm-rows > div', { hasText: /^~\s\$\s*$/ })).toBeVisible()
})
