import { expect, it } from 'vitest'
import rbacUser from '../../teaching/lessons/examples/topics/permissions/01-rbac-user.md?example'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'

it('shows a user what is forbidden, and which rule is missing', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.apply(rbacUser.yaml)
  await page.click(page.within('messages').role('button', /jane-scales/))
  expect(page.text('inspector')).toContain('patch on deployments/scale')
  await page.click(page.within('inspector').role('button', 'Act as jane'))
  expect(page.text('announcements')).toContain('Acting as jane')

  await page.act(page.get('deployment', { name: 'shop' }), /^Delete/)
  expect(page.text('notice')).toContain('User "jane" cannot delete')
  await page.click(page.within('narrator').role('button', 'Show missing rule'))
  expect(page.text('forbidden-help')).toContain(
    'Role scaler allows get and list on deployments, but not delete.',
  )
  await page.press('{Escape}')

  await page.apply(web(1, 'nginx:1.27'))
  expect(page.text('messages')).toContain('verbs: ["create"]')
  await page.click('more-messages')
  await page.click(page.within('narrator').role('button', 'Exit'))
  await page.click('apply')
  await page.untilReady('web-', 1)
})
