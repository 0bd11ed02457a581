import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'

it("counts a heartbeat and a toleration down to the controllers' deadlines", async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.apply(web(1, 'nginx:1.27'))
  await page.untilReady('web-', 1)
  // The kubelet creates its Lease one renewal interval after it has registered.
  await page.advance('10s')
  await page.act(page.machine('worker-1'), /^Show details/)
  await page.shows(() => expect(page.text('lease')).toMatch(/becomes NotReady in [45]\d s/))

  await page.act(page.machine('worker-1'), /^Power off/)
  expect(page.text('inspector')).toMatch(/becomes NotReady in [45]\d s/)
  await page.press('j', document.body)
  await page.shows(() => expect(page.machine('worker-1').dataset.ready).toBe('Unknown'))

  await page.advance('70s')
  await page.act(page.pods({ name: /^web-/ })[0]!, /^Show details/)
  await page.click(page.within('inspector').role('button', /^Tolerations/))
  expect(page.text('inspector')).toMatch(/3:\d\d left/)
  await page.command({
    type: 'crashProcess',
    machine: 'master-1',
    process: 'kube-controller-manager',
  })
  await page.advance('50s')
  expect(page.text('inspector')).toMatch(/4:\d\d left/)
})
