import { expect, test } from '@playwright/test'
import { Playground, web } from './page'

test('a cloud cluster gets a load balancer, and handles a stopped and a deleted instance', async ({
  page,
}) => {
  const playground = new Playground(page)
  await playground.open()
  await expect(page.getByTestId('provider')).toHaveCount(0)
  await page.keyboard.press('n')
  const form = page.getByTestId('set-up')
  await form.getByRole('button', { name: 'Customize…' }).click()
  await form.getByRole('radiogroup', { name: 'Load balancers' }).getByText('Cloud').click()
  await form.getByRole('button', { name: 'Start cluster' }).click()
  const provider = page.getByTestId('provider')
  await expect(provider).toContainText('/h')
  await playground.expectNodesReady(6)

  await playground.apply(
    web(3, 'nginx:1.27').replace(
      'spec:\n  selector:\n    app',
      'spec:\n  type: LoadBalancer\n  selector:\n    app',
    ),
  )
  await playground.speed('10×')
  await provider.click()
  const inspector = page.getByTestId('inspector')
  await expect(inspector.getByTestId('balancer').filter({ hasText: 'web' })).toContainText(
    '3 of 3 healthy',
  )

  await playground.act(provider, 'Fail API')
  await expect(provider).toContainText('failing')
  await page.getByTestId('undo').click()
  await expect(provider).not.toContainText('failing')

  const worker = playground.machine('worker-3')
  // The load balancer's own health checks detect the stopped instance long before the Node is
  // NotReady.
  await playground.act(worker, 'Stop instance')
  await provider.click()
  const balancer = inspector.getByTestId('balancer').filter({ hasText: 'web' })
  await expect(balancer).toContainText('2 of 3 healthy')
  await playground.act(worker, 'Delete instance…')
  await page.getByRole('button', { name: 'Delete worker-3' }).click()
  await expect(worker).toHaveCount(0)
  await provider.click()
  await expect(inspector.getByTestId('instance')).toHaveCount(5)
})
