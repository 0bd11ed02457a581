// Follow and Why, from the page alone.
import { expect, type Page, test } from '@playwright/test'
import { axeViolations } from './axe'
import { Playground } from './page'

/** Waits until the panel is at a row, counted from 0, and the stage shows that row's moment. */
async function expectPosition(page: Page, position: number): Promise<void> {
  const panel = `[data-testid="follow"][data-position="${position}"][data-busy="false"]`
  await expect(page.locator(panel)).toBeVisible()
}

test.use({ contextOptions: { reducedMotion: 'no-preference' } })

test('Apply and follow leads from the manifest to traffic, and Back shows the earlier moment', async ({
  page,
}) => {
  const playground = new Playground(page)
  await playground.open()
  await page.getByTestId('apply-and-follow').click()
  const rows = page.getByTestId('follow-row')
  const actor = page.getByTestId('story-actor')
  const next = page.getByTestId('follow-next')
  await expectPosition(page, 0)
  await expect(next).toBeFocused()
  await expect(playground.pods()).toHaveCount(0)

  const actors: string[] = []
  for (let position = 0; position <= 12; position += 1) {
    await expectPosition(page, position)
    await expect(actor).toHaveText(String(position + 1))
    actors.push((await actor.getAttribute('data-actor'))!.replace(/^component:.*\//, ''))
    if (actors.at(-1) === 'kube-proxy') break
    await page.keyboard.press('Enter')
  }
  expect([...new Set(actors)].filter((name) => name !== 'runtime')).toEqual([
    'kube-apiserver',
    'etcd',
    'kube-controller-manager',
    'kube-scheduler',
    'kubelet',
    'kube-proxy',
  ])
  await expect(playground.readyPods('web-')).not.toHaveCount(0)

  const last = actors.length - 1
  await page.getByTestId('follow-back').click()
  await expectPosition(page, last - 1)
  await expect(page.getByTestId('follow-back')).toBeFocused()
  await rows.nth(1).click()
  await expectPosition(page, 1)
  await page.getByRole('button', { name: 'What was written' }).click()
  await expect(page.getByTestId('follow-details')).toContainText('spec.replicas')
  expect(await axeViolations(page, '[data-testid="follow"]')).toEqual([])
  await expect(playground.pods()).toHaveCount(0)
  await expect(rows).toHaveCount(actors.length)

  await page.getByRole('button', { name: 'Close Follow' }).click()
  await expect(page.getByTestId('visit')).toHaveCount(0)
  await expect(playground.clock).toHaveAttribute('data-speed', '1')
  await playground.expectReady('web-', 3)
})

test('Why leads from a replacement pod back to the power cut', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await page.getByTestId('apply').click()
  await playground.expectReady('web-', 3)
  const before = await playground.podNames()
  const node = (await playground.pods().first().getAttribute('data-node'))!
  await playground.act(playground.machine(node), 'Power off')
  await page.keyboard.press('3')
  const replacement = playground.pods(before.map((name) => `:not([data-name="${name}"])`).join(''))
  await expect(replacement).toHaveAttribute('data-ready', 'true')
  await page.keyboard.press('Space')

  await playground.act(replacement, /^Why/)
  const rows = page.getByTestId('follow-row')
  await expect(rows.first()).toContainText(`cut the power of ${node}`)
  await expect(rows.filter({ hasText: 'ReplicaSet controller' })).not.toHaveCount(0)
  await rows.first().click()
  await expectPosition(page, 0)
  await expect(playground.machine(node)).toHaveAttribute('data-power', 'off')
  await expect(playground.machine(node)).toHaveAttribute('data-ready', 'True')
  await expect(replacement).toHaveCount(0)
  await page.getByTestId('follow-end').click()
  await expect(replacement).toHaveCount(1)
})
