import { expect, test } from '@playwright/test'
import { axeViolations } from './axe'
import { Playground } from './page'

test("a network split by keyboard draws one line with each side's votes, and can be healed", async ({
  page,
}) => {
  const playground = new Playground(page)
  await playground.open()
  await page.keyboard.press('ControlOrMeta+K')
  await page.keyboard.type('partition')
  await expect(page.getByRole('option').first()).toContainText('Split the network…')
  await page.keyboard.press('Enter')
  const dialog = page.getByTestId('action-dialog')
  await expect(dialog.getByRole('status')).toContainText('1 left, 2 right')
  expect(await axeViolations(page, '[data-testid="action-dialog"]')).toEqual([])

  // Move master-3 to the left side, next to master-1.
  for (const key of ['Tab', 'Tab', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key)
  await expect(dialog.getByRole('status')).toContainText('2 left, 1 right')
  await page.keyboard.press('Enter')
  await expect(page.getByTestId('split-votes')).toHaveText([
    /2 votes, 2 needed: can write/,
    /1 vote, 2 needed: can't write/,
  ])
  await expect(page.getByTestId('split-line')).toHaveCount(1)
  await expect(page.getByTestId('fault-wire')).toHaveCount(0)
  expect(await axeViolations(page, '[data-testid="graph"]')).toEqual([])

  await page.getByRole('button', { name: 'Heal the network' }).press('Enter')
  await expect(page.getByTestId('split-line')).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+Z')
  await expect(page.getByTestId('split-line')).toHaveCount(1)
})
