import { expect, type Locator, type Page, test } from '@playwright/test'
import { axeViolations } from './axe'
import { choose, Playground, web } from './page'

/** An Ingress, and a Gateway with an HTTPRoute. Both route to the Service `web`. */
const INGRESS_AND_GATEWAY = `apiVersion: networking.k8s.io/v1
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

const arrange = (page: Page, name: string) =>
  page.locator(`[data-testid="arrangement"] [data-arrangement="${name}"]`).click()

const card = (page: Page, kind: string, attributes = '') =>
  page.locator(`[data-testid="owner-card"][data-kind="${kind}"]${attributes}`)

const rows = (page: Page, attributes = '') =>
  page.locator(`[data-testid="endpoint-row"]${attributes}`)

/** Returns the `data-subject` of the focused element, or an empty string if it has none. */
const focusedSubject = (page: Page) =>
  page.evaluate(() => document.activeElement?.getAttribute('data-subject') ?? '')

/** Presses a key until the focused element's `data-subject` matches the pattern. */
async function pressUntilFocused(page: Page, key: string, pattern: RegExp): Promise<void> {
  await expect(async () => {
    if (!pattern.test(await focusedSubject(page))) await page.keyboard.press(key)
    expect(await focusedSubject(page)).toMatch(pattern)
  }).toPass({ intervals: [50] })
}

async function openWithReadyPods(page: Page, replicas: number): Promise<Playground> {
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(replicas, 'nginx:1.27'))
  await playground.speed('10×')
  await expect(playground.readyPods('web-')).toHaveCount(replicas)
  return playground
}

async function tabTo(page: Page, target: Locator): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('Tab')
    await expect(target).toBeFocused({ timeout: 50 })
  }).toPass({ intervals: [1] })
}

test.describe('arrangements', () => {
  test('the ownership view shows a rollout, its revisions and their pods', async ({ page }) => {
    const playground = await openWithReadyPods(page, 3)
    await arrange(page, 'ownership')
    await expect(card(page, 'Deployment', '[data-name="web"]')).toHaveAttribute(
      'data-doing',
      /all 3 available/,
    )
    await expect(card(page, 'ReplicaSet')).toHaveCount(1)
    await expect(playground.readyPods('web-')).toHaveCount(3)

    await playground.apply(web(3, 'nginx:no-such'))
    await expect(card(page, 'Deployment')).toHaveAttribute('data-doing', /1 of 3 updated/)
    await expect(card(page, 'ReplicaSet')).toHaveCount(2)
    await expect(card(page, 'ReplicaSet').first()).toContainText('nginx:no-such')
    await expect(playground.pods('[data-revision="v1"]')).toHaveCount(3)
    await expect(playground.pods('[data-revision="v2"]')).toHaveCount(1)
    await arrange(page, 'machines')
    await expect(playground.pods('[data-revision="v2"]')).toContainText('v2')
    await arrange(page, 'ownership')
    await playground.apply(web(3, 'nginx:1.28'))
    await expect(page.getByTestId('older-revisions')).toHaveText('2 older revisions')
    await expect(card(page, 'ReplicaSet')).toContainText('nginx:1.28')
    await page.getByTestId('older-revisions').click()
    await expect(card(page, 'ReplicaSet')).toHaveCount(3)

    await page.locator('[data-testid="wire-tag"][data-key^="owner:"]').first().click()
    await expect(page.getByTestId('verdict')).toContainText(
      /Deployment web created ReplicaSet web-/,
    )

    await page.reload()
    await expect(card(page, 'Deployment')).toHaveCount(0)
    await expect(page.getByTestId('graph')).toHaveAttribute('data-arrangement', 'ownership')
  })

  test('the ways to a Service', async ({ page }) => {
    const playground = await openWithReadyPods(page, 3)
    await arrange(page, 'traffic')

    await test.step("the traffic view shows a Service's endpoints, and which pod responded", async () => {
      await expect(rows(page, '[data-service="default/web"][data-state="ready"]')).toHaveCount(3)
      await page.locator('[data-testid="ask-service"][data-name="web"]').click()
      const response = page.getByTestId('flow-answer')
      await expect(response).toHaveAttribute('data-status', '200')
      const pod = await response.getAttribute('data-pod')
      const tag = page.locator(`[data-testid="wire-tag"][data-key="endpoint:default/web>${pod}"]`)
      await expect(tag).toHaveText(/^200 · [\d.]+ ms$/)
      await tag.click()
      await expect(page.getByTestId('verdict')).toContainText(
        'web sends one in 3 requests here, because its labels match the selector app=web and it is ready.',
      )
      await expect(page.getByTestId('wire-details')).toContainText('80 → 80')

      // Zoomed out, the Service is a single tile that arrow keys can reach. Zooming in restores its
      // card.
      for (let i = 0; i < 4; i += 1) await page.keyboard.press('-')
      const tile = page.locator('[data-testid="tile"][data-name="web"]')
      await expect(tile).toHaveText(/web3\/3/)
      await expect(page.getByTestId('endpoint-row')).toHaveCount(0)
      await page.keyboard.press('ArrowDown')
      await expect(tile).toBeFocused()
      expect(await axeViolations(page, '.stage')).toEqual([])
      await page.keyboard.press('+')
      await expect(rows(page, '[data-service="default/web"]')).toHaveCount(3)
    })

    await test.step('the traffic view links an Ingress and a Gateway to their Service', async () => {
      await playground.apply(INGRESS_AND_GATEWAY)
      const gate = (kind: string) => page.locator(`[data-testid="gate"][data-kind="${kind}"]`)
      await expect(gate('Ingress')).toHaveAttribute('data-state', 'open')
      await expect(gate('Gateway')).toHaveAttribute('data-state', 'open')
      const tags = page.locator('[data-testid="wire-tag"][data-key^="gate:/"]')
      await expect(tags).toHaveCount(2)
      await expect(
        page.locator('[data-testid="wire-tag"][data-key^="gate:client>"][data-tone="calm"]'),
      ).toHaveCount(2)
      await expect(tags.first()).toHaveAttribute('data-tone', 'calm')
      await page
        .locator('[data-testid="wire-tag"][data-key^="gate:/"][data-key*="/ingresses/"]')
        .click()
      await expect(page.getByTestId('verdict')).toContainText(
        'The ingress controller sends requests that match a rule of the Ingress',
      )
      await gate('Gateway').click()
      await expect(page.getByTestId('inspector')).toContainText('Gateway')
    })
  })

  test('faults in the traffic view', async ({ page }) => {
    const playground = await openWithReadyPods(page, 3)

    await test.step('the traffic view marks unreachable endpoints, and explains why a Service has none', async () => {
      const node = await playground.readyPods('web-').first().getAttribute('data-node')
      await playground.act(playground.machine(node ?? ''), 'Power off')
      await expect(playground.machine(node ?? '')).toHaveAttribute('data-power', 'off')
      await arrange(page, 'traffic')
      const lost = rows(page, '[data-state="unreachable"]').first()
      await expect(lost).toContainText(`${node} is off. The API still lists it as ready.`)

      await playground.apply(
        'apiVersion: v1\nkind: Service\nmetadata:\n  name: nobody\nspec:\n  selector:\n    app: nowhere\n  ports:\n    - port: 80\n',
      )
      await expect(page.getByTestId('no-endpoints')).toHaveText(
        'the selector app=nowhere matches no pods',
      )
    })

    await test.step('a network link between machines can be cut and healed from its details panel', async () => {
      const tag = page.locator('[data-testid="wire-tag"][data-key="entrance:lb-1>master-2"]')
      await tag.click()
      const verdict = page.getByTestId('verdict')
      await expect(verdict).toContainText('The load balancer forwards requests to this API server')
      await page.locator('[data-action="cut"]').click()
      await expect(verdict).toContainText(/Cut since \d\d:\d\d:\d\d\. No traffic passes\./)
      await expect(tag).toHaveAttribute('data-tone', 'dead')
      await page.locator('[data-action="heal"]').click()
      await expect(verdict).not.toContainText('Cut')
      await expect(tag).toHaveAttribute('data-tone', 'calm')
    })
  })

  test('a label filter applies to every arrangement, and an invalid selector shows an error', async ({
    page,
  }) => {
    const playground = await openWithReadyPods(page, 3)
    await playground.apply(web(2, 'nginx:1.27').replaceAll('web', 'shop'))
    await expect(playground.readyPods('shop-')).toHaveCount(2)
    await choose(page, 'page-menu-toggle', 'filter')
    const label = page.getByTestId('filter-label')
    await label.fill('app in (shop')
    await expect(page.getByTestId('filter-error')).toContainText("expected: ',' or ')'")
    await label.fill('app in (shop)')
    await expect(page.getByTestId('filter-error')).toHaveCount(0)
    await page.keyboard.press('Escape')
    await expect(page.getByTestId('filter-count')).toHaveText('2 of 5 pods')
    await arrange(page, 'ownership')
    await expect(card(page, 'Deployment')).toHaveCount(1)
    await expect(card(page, 'Deployment', '[data-name="shop"]')).toHaveCount(1)
    await arrange(page, 'traffic')
    await expect(rows(page)).toHaveCount(2)
    await page.locator('[data-chip="label"]').click()
    await expect(rows(page)).toHaveCount(5)
    await expect(page.getByTestId('filter-chips')).toHaveCount(0)
  })

  test('arrangements, search and the filter work by keyboard alone', async ({ page }) => {
    const playground = await openWithReadyPods(page, 3)
    await page.keyboard.press('Escape')
    await page.getByTestId('cluster-chip').focus()
    await page.keyboard.press('a')
    await expect(card(page, 'Deployment', '[data-name="web"]')).toHaveCount(1)
    await page.keyboard.press('/')
    await expect(page.getByTestId('search')).toBeFocused()
    await page.keyboard.type('web')
    await expect(page.getByTestId('found').first()).toHaveAttribute('aria-selected', 'true')
    await page.keyboard.press('Enter')
    await expect(page.getByTestId('inspector')).toHaveAttribute('data-kind', 'deployment')
    await page.keyboard.press('Escape')
    await tabTo(page, card(page, 'Deployment', '[data-name="web"]'))
    await pressUntilFocused(page, 'ArrowRight', /^wire:owner:.*>.*replicasets/)
    await pressUntilFocused(page, 'ArrowRight', /^object:.*replicasets/)
    await pressUntilFocused(page, 'ArrowRight', /^pod:default\/web/)

    await page.keyboard.press('a')
    await expect(rows(page, '[data-state="ready"]')).toHaveCount(3)
    await tabTo(page, playground.service('web'))
    await pressUntilFocused(page, 'ArrowRight', /^wire:endpoint:default\/web>/)
    await page.keyboard.press('Enter')
    await expect(page.getByTestId('menu')).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page.getByTestId('verdict')).toContainText('web sends one in 3 requests here')
    await page.keyboard.press('Escape')

    await tabTo(page, page.getByTestId('filter'))
    await page.keyboard.press('Enter')
    await expect(page.getByTestId('filter-panel')).toBeVisible()
    await tabTo(page, page.getByTestId('filter-label'))
    await page.keyboard.type('app!=web')
    await page.keyboard.press('Escape')
    await expect(page.getByTestId('filter-count')).toHaveText('0 of 3 pods')
    await tabTo(page, page.locator('[data-chip="label"]'))
    await page.keyboard.press('Enter')
    await expect(rows(page)).toHaveCount(3)
  })
})
