import { expect, test } from '@playwright/test'
import { choose, Playground, web } from './page'

test("a user's own image fails to pull until it is described, and then serves requests", async ({
  page,
}) => {
  const playground = new Playground(page)
  await playground.open()
  await playground.speed('10×')
  await playground.apply(web(2, 'my-app:1.0'))
  const failing = playground.pods('[data-word="ImagePullBackOff"]')
  await expect(failing.first()).toBeVisible()
  await failing.first().press('Enter')
  await page.getByRole('menuitem', { name: 'Inspect' }).click()
  const inspector = page.getByTestId('inspector')
  await inspector.getByRole('button', { name: 'Describe image…' }).click()

  const dialog = page.getByTestId('action-dialog')
  await expect(dialog.getByLabel('Image')).toHaveValue('my-app:1.0')
  await expect(dialog.getByLabel('Ports')).toHaveValue('80')
  await dialog.getByLabel('Response').fill('Hello from $HOSTNAME')
  await page.keyboard.press('Enter')
  await expect(page.getByTestId('notice')).toContainText('Described my-app:1.0')

  await playground.expectReady('web-', 2)
  await expect(inspector.getByTestId('program-source')).toContainText('Described')
  await playground.act(playground.service('web'), 'Send request')
  await expect(page.getByTestId('notice')).toContainText('200 from web-')
})

test('a Dockerfile in a tab becomes an image that pods run', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await playground.speed('10×')
  await playground.write('<h1>Mine</h1>')
  const tab = page.getByTestId('tab').first()
  await tab.press('F2')
  await page.getByTestId('tab-name').fill('index.html')
  await page.keyboard.press('Enter')
  await choose(page, 'tab-menu', 'new-tab')
  await playground.write('FROM nginx:1.27\nCOPY page.html /usr/share/nginx/html/index.html\n')
  await page.getByTestId('build-image').click()
  await page.getByRole('textbox', { name: 'Image' }).fill('my-site:1.0')
  await page.keyboard.press('Enter')
  const messages = page.getByTestId('messages')
  await expect(messages).toContainText("COPY can't find page.html")
  await expect(messages).toContainText('line 2')

  await playground.write('FROM nginx:1.27\nLABEL a=b\nCOPY index.html /usr/share/nginx/html/\n')
  await page.keyboard.press('ControlOrMeta+Enter')
  await page.getByRole('textbox', { name: 'Image' }).fill('my-site:1.0')
  await page.keyboard.press('Enter')
  await expect(messages).toContainText('Built my-site:1.0')
  await choose(page, 'tab-menu', 'new-tab')
  await playground.apply(web(1, 'my-site:1.0'))
  await playground.expectReady('web-', 1)
})
