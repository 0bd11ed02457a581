import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'

it('offers no Undo of the action before while a command is under way', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  await page.command({ type: 'slowLinks', machine: 'master-1', latency: '1s', lossPermille: 0 })
  await page.act(page.machine('worker-2'), 'Power off')
  expect(page.get('undo').ariaLabel).toBe('Undo: power worker-2 on')
  await page.act(page.machine('worker-2'), 'Cordon')
  expect(page.has('undo')).toBe(false)
  await page.until(() => expect(page.get('undo').ariaLabel).toBe('Undo: uncordon worker-2'))
})

const UNDO = '{Control>}z{/Control}'
const settings = (name: string, data = 'a: b') =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {${data}}}`

it('keeps Undo for the message beside it', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const exists = (name: string) => !!page.session.cluster.configMaps.get(`default/${name}`)
  const pressUndoOutside = () => page.press(UNDO, page.get('page-menu-toggle'))
  await page.apply(settings('first'))
  await page.until(() => expect(page.has('undo')).toBe(true))

  await page.apply(settings('first', 'a: [b]'))
  await page.until(() => expect(page.text('narrator')).toContain('Apply failed'))
  expect(page.has('undo')).toBe(false)
  expect(page.get('editor').contains(document.activeElement)).toBe(true)
  for (const _ of ['once', 'twice']) await pressUndoOutside()
  await page.advance('2s')
  expect(exists('first')).toBe(true)

  await page.apply(`${settings('second')}\n---\n${settings('third', 'a: [b]')}`)
  await page.until(() => expect(page.text('narrator')).toContain('Apply failed for 1 of 2'))
  await page.click('undo')
  await page.until(() => expect([exists('first'), exists('second')]).toEqual([true, false]))

  await page.apply(
    `${settings('second').replace('apiVersion: v1, ', '')}\n---\n${settings('third')}`,
  )
  await page.until(() => expect(page.text('narrator')).toMatch(/Apply failed for \S+\.yaml/))
  expect(exists('third')).toBe(false)

  await page.apply(settings('fourth'))
  await page.command({ type: 'typeLine', session: 'a', line: 'kubectl create namespace typed' })
  await page.until(() => expect(page.has('undo')).toBe(false))
  await pressUndoOutside()
  await page.shows(() => expect(page.text('notice')).toContain('Undo again to undo the last Apply'))
  expect(exists('fourth')).toBe(true)
  await pressUndoOutside()
  await page.until(() => expect(exists('fourth')).toBe(false))
})

it('leaves the focus alone if a tapped Apply fails', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.write(settings('first', 'a: [b]'))
  await page.user.pointer({ keys: '[TouchA]', target: page.get('apply') })
  await page.until(() => expect(page.text('narrator')).toContain('Apply failed'))
  expect(page.get('editor').contains(document.activeElement)).toBe(false)
})
