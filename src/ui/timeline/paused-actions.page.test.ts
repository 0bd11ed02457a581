import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'

it('keeps three actions on a paused clock apart, also after a reload, and undoes them in turn', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 3 } })
  await page.apply(web(3, 'nginx:1.27'))
  await page.advance('1m')
  await page.act(page.readyPods('web-')[0]!, 'Scale web to 4')
  await page.click(page.role('button', 'Power off worker-1'))
  await page.click(page.role('button', 'Power off worker-2'))
  const marks = () =>
    page
      .all('mark')
      .map(({ title }) => title)
      .slice(-3)
  const expected = [/web.* 4/, /worker-1/, /worker-2/].map((text) => expect.stringMatching(text))
  await page.shows(() => expect(marks()).toEqual(expected))
  expect(page.text('narrator')).toContain('The clock is paused.')

  const isOff = (name: string) => page.machine(name).dataset.power === 'off'
  await page.click('undo')
  expect(['worker-1', 'worker-2'].map(isOff)).toEqual([true, false])
  await page.click('undo')
  expect(isOff('worker-1')).toBe(false)
  expect(page.get('undo').getAttribute('aria-label')).toBe('Undo: scale web to 3')

  const [before, { action }] = [marks(), page.session.lab.get()!.report!]
  await page.reload()
  await page.shows(() => expect(marks()).toEqual(before))
  expect(page.session.lab.get()?.report?.action).toBe(action)
})

it('gives the commands of one click one action', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  const results = await page.command(
    { type: 'powerOff', machine: 'worker-1' },
    { type: 'powerOff', machine: 'worker-2' },
  )
  const { action } = page.session.lab.get()!.report!
  expect(results).toMatchObject([{ action }, { action }])
})
