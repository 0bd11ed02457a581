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

it('restarts its own port-forward after a rollout, which stays green', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const type = (line: string) => page.command({ type: 'typeLine', session: 'test', line })
  await type('kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80')
  await page.settle()
  await page.act(page.get('service', { name: 'web' }), 'Open in browser')
  const firstPod = await page.until(() => page.get('browser', { status: '200' }).dataset.pod)
  expect((await page.until(() => page.get('forward-wire'))).textContent).toContain('no other pod')
  const { url } = page.session.lab.get()!.browser!
  await page.command({ type: 'pressBrowser', button: 'keepReloading' })
  await type('kubectl rollout restart deploy web; sleep 40')
  expect(page.session.lab.get()?.report?.tone).toBe('good')

  await page.click(page.within('browser').role('button', 'Restart port-forward'))
  const pod = await page.until(() => page.get('browser', { status: '200' }).dataset.pod)
  expect(pod).not.toBe(firstPod)
  expect(page.session.lab.get()?.browser).toMatchObject({ url, keepsReloading: true })
})

it('opens a Service through a new port-forward once the pod of its last one is gone', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const type = (line: string) => page.command({ type: 'typeLine', session: 'test', line })
  const open = () => page.act(page.get('service', { name: 'web' }), 'Open in browser')
  await type('kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80')
  await page.settle()
  await open()
  const firstPod = await page.until(() => page.get('browser', { status: '200' }).dataset.pod)
  await type('kubectl rollout restart deploy web; sleep 40')
  await open()
  await page.until(() =>
    expect(page.get('browser', { status: '200' }).dataset.pod).not.toBe(firstPod),
  )
  expect(page.session.lab.get()?.portForwards).toHaveLength(1)
})
