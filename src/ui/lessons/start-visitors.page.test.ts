import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'

it("finishes a Service's step with the visitors that the learner starts", async () => {
  const page = await renderPage({ hash: '#lesson=deployment-and-service&step=2' })
  await page.shows(() => expect(page.text('lesson')).toContain('Complete and apply the Service'))
  const line = 'kubectl create service nodeport web --tcp=8080:80 --node-port=30080; sleep 2'
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.until(() => expect(page.text('visitors-toggle')).toBe('Start'))
  await page.click('visitors-toggle')
  await page.until(() => expect(page.get('lesson').dataset.phase).toBe('done'))
  expect(page.text('narrator')).not.toContain('have failed')
})
