import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'
import { setExercise } from '../session/teaching/spoilers'

it('names no pod and no cause while explanations are hidden', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const line =
    'kubectl create deploy web --image=nginx; kubectl create svc nodeport web --tcp=80 --node-port=30080; sleep 20'
  const open = async (url: string, text: string) => {
    await page.command({ type: 'openPage', url })
    await page.until(() => expect(page.text('browser')).toContain(text))
    return page.text('browser')
  }
  await page.command({ type: 'typeLine', session: 'test', line })
  expect(await open('worker-1:30080', '200')).toMatch(/from web…\w{5} on/)
  await page.click(page.role('button', 'Copy pod name'))
  await page.shows(() => expect(page.text('notice')).toContain(page.pods()[0]!.dataset.name))
  expect(await open('web', 'ERR_NAME')).toContain('only inside the cluster')
  setExercise(page.session.page, 0)
  expect(await open('worker-1:30080', '200')).not.toContain('from web')
  expect(await open('web', 'ERR_NAME')).not.toContain('only inside the cluster')
})
