import { expect, it } from 'vitest'
import { presets } from '#engine/lab/spec/presets'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'

const typed = (line: string) => ({ type: 'typeLine', session: 'test', line }) as const

it('draws only the door in use, and marks a request that stops at the edge', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  await page.apply(web(1, 'nginx:1.27'))
  await page.settle()
  expect(page.all('cluster-edge')).toHaveLength(1)
  expect(page.all('door')).toEqual([])

  const expose = (name: string, port: number) =>
    typed(`kubectl create service nodeport ${name} --tcp=80 --node-port=${port}`)
  await page.command(expose('web-a', 30080), expose('web-b', 30081))
  await page.until(() => expect(page.all('door')).toHaveLength(1))
  expect(page.text('door')).toBe('node port 30080 on any worker')
  expect(page.all('wire', { kind: 'entry' })).toHaveLength(1)

  const address = page.session.cluster.services.get('default/web')!.spec!.clusterIP!
  await page.command(typed(`curl -m 3 ${address}`))
  await page.until(() => expect(page.text('edge-stop')).toContain(address))
})

it('puts You on the machine that the terminal runs on', async () => {
  const page = await renderPage({ spec: presets.find(({ id }) => id === 'killercoda')?.spec })
  expect(page.all('you').map(({ title }) => title)).toEqual(['Your terminal runs on this machine'])
  expect(page.all('cluster-edge')).toHaveLength(1)
  expect(page.all('door')).toEqual([])
})
