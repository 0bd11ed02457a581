import { expect, it } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'

it('Restore brings back a Deployment that was deleted after Back up', async () => {
  const page = await renderPage({ spec: { workers: 1 } })
  const inspectEtcd = () => page.click(page.select('[data-subject="component:master-1/etcd"]'))
  await page.apply(web(3, 'nginx:1.27'))
  await page.settle()
  await inspectEtcd()
  expect(page.text('etcd-members')).toMatch(/leader.*DB size.*Alarms(none){3}/)
  await page.click(page.select('[data-action="etcd-backup"]'))
  await page.until(() => expect(page.text('terminal-screen')).toMatch(/\+ scp .*~ \$/))

  await page.act(page.get('deployment'), 'Delete Deployment web')
  await page.settle()
  expect(page.has('deployment')).toBe(false)
  await inspectEtcd()
  await page.click(page.select('[data-action="etcd-restore"]'))
  await page.click(page.within('action-dialog').role('button', 'Restore'))
  await page.until(() => expect(page.get('deployment').dataset.ready).toBe('3'), {
    every: '30s',
    within: '5m',
  })
})
