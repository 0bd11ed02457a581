import { expect, test } from '@playwright/test'
import { Playground } from './page'

test('Go back, Copy link and Save this run are discoverable on the page and work by keyboard', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const playground = new Playground(page)
  await playground.open()
  const back = page.getByRole('button', { name: 'Go back 30 s' })
  await expect(back).toBeInViewport()
  await back.press('Enter')
  await expect(page.getByTestId('visit')).toBeVisible()
  await page.getByRole('button', { name: 'Return to the present' }).press('Enter')
  await expect(page.getByTestId('visit')).toHaveCount(0)

  await page.getByTestId('page-menu-toggle').press('Enter')
  await page.getByRole('menuitem', { name: 'Copy link' }).press('Enter')
  await page.getByRole('textbox', { name: /^A task or note/ }).press('Enter')
  await expect(page.getByTestId('notice')).toContainText('Link copied')

  const download = page.waitForEvent('download')
  await page.getByTestId('page-menu-toggle').press('Enter')
  await page.getByRole('menuitem', { name: 'Save this run…' }).press('Enter')
  expect((await download).suggestedFilename()).toMatch(/^kubarium-[\d-]+\.json$/)
})
