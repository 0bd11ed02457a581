import { expect, test } from '@playwright/test'
import { Playground } from './page'

test('presets start a cluster with external etcd, and a cluster with hidden, hosted masters', async ({
  page,
}) => {
  const playground = new Playground(page)
  await playground.open()
  const form = page.getByTestId('set-up')
  await page.getByTestId('cluster-chip').click()
  await form.getByRole('button', { name: 'More presets' }).click()
  await form.locator('[data-preset="external-etcd"]').click()
  await expect(page.getByTestId('quorum')).toContainText('three machines of its own')
  await form.getByRole('button', { name: 'Start cluster' }).click()
  await playground.expectNodesReady(6)
  const members = page.locator('[data-testid="machine"][data-role="etcd"]')
  await expect(members).toHaveCount(3)
  const master = playground.machine('master-1')
  await expect(master.locator('[data-testid="component"][data-name="etcd"]')).toHaveCount(0)
  const links = page.locator('[data-testid="wire"][data-kind="link"]')
  await expect(links.and(page.locator('[data-ready="true"]'))).toHaveCount(9)
  const leader = members.and(page.locator('[data-etcd-role="leader"]'))
  const name = String(await leader.getAttribute('data-name'))
  await playground.act(leader, 'Power off')
  await expect(leader).not.toHaveAttribute('data-name', name)
  await expect(links.and(page.locator('[data-ready="false"]'))).toHaveCount(3)

  await page.getByTestId('cluster-chip').click()
  await form.locator('[data-preset="gke"]').click()
  await form.getByRole('button', { name: 'Start cluster' }).click()
  await playground.expectNodesReady(3)
  await expect(page.locator('[data-testid="machine"][data-name^="gke-"]')).toHaveCount(3)
  // A long name takes the room of the zone.
  await expect(
    page.locator('[data-name^="gke-"]').getByText('zone europe').first(),
  ).not.toBeInViewport()
  await expect(master).toHaveCount(0)
  await page.getByRole('button', { name: 'Look behind the curtain' }).click()
  await expect(master).toContainText('hosted')
  await page.getByRole('button', { name: 'Hide the masters' }).click()
  await expect(master).toHaveCount(0)

  await playground.act(page.getByTestId('provider'), 'Add worker…')
  const dialog = page.getByTestId('action-dialog')
  await dialog.getByText('your own', { exact: true }).click()
  await dialog.getByRole('button', { name: 'Add worker' }).click()
  await expect(page.locator('[data-testid="machine"][data-role="worker"]')).toHaveCount(4)
  await expect(playground.machine('worker-4')).toBeVisible()

  // Pause the simulation first: React gives the first render of a lazily loaded panel lower
  // priority than the stage's updates.
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  await page.getByTestId('provider').click()
  const inspector = page.getByTestId('inspector')
  const quota = inspector.getByRole('textbox', { name: /^Load balancers/ })
  await quota.fill('0')
  await quota.press('Enter')
  await expect(page.getByTestId('notice')).toContainText('Load balancers: 0')
})
