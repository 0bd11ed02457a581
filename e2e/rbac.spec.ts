import { expect, test } from '@playwright/test'
import { rbac } from '../src/ui/editor/examples/rbac'
import { Playground, web } from './page'

test('acting as a user shows what is forbidden, and which rule is missing', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(rbac[0]?.yaml ?? '')
  await page
    .getByRole('button', { name: /jane-scales/ })
    .first()
    .click()
  const inspector = page.getByTestId('inspector')
  await expect(inspector).toContainText('patch on deployments/scale')
  await inspector.getByRole('button', { name: 'Act as jane' }).click()
  const marker = page.getByTestId('acting-as')
  await expect(marker).toContainText('Acting as jane')

  const shop = page.locator('[data-testid="deployment"][data-name="shop"]')
  await playground.act(shop, /^Delete/)
  await expect(page.getByTestId('notice')).toContainText('User "jane" cannot delete')
  await page.getByTestId('why-forbidden').click()
  const help = page.getByTestId('forbidden-help')
  await expect(help).toContainText(
    'Role scaler allows get and list on deployments, but not delete.',
  )
  await page.keyboard.press('Escape')

  await playground.apply(web(1, 'nginx:1.27'))
  await expect(page.getByTestId('messages')).toContainText('verbs: ["create"]')
  await marker.getByRole('button', { name: 'Exit' }).click()
  await page.getByTestId('apply').click()
  await playground.expectReady('web-', 1)
})
