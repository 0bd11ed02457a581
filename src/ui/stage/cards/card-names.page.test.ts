import { expect, it } from 'vitest'
import { renderPage } from '../../../testing/page/page'

it("shows a Service's type, an Ingress's host, and a twin's namespace where no frame does", async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 7, ingress: true } })
  const line = [
    'kubectl create namespace dev',
    'for n in dev default; do kubectl -n $n create deploy web --image=nginx; done',
    'kubectl create deploy db -n dev --image=redis',
    'kubectl expose deploy web -n dev --port 80 --type NodePort',
    'kubectl create ingress shop -n dev --rule="shop.example.com/*=web:80"',
  ].join('; ')
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.advance('20s')
  expect(page.text('service', { name: 'web' })).toContain('dev/web')
  expect(page.get('service', { name: 'web' }).title).toContain('NodePort')
  expect(page.text('gate')).toContain('shop.example.com')
  const names = page.pods({ namespace: 'dev' }).map((pod) => page.within(pod).select('.pod-name'))
  expect(names.map(({ textContent }) => textContent?.slice(0, 2)).sort()).toEqual(['db', 'de'])
})
