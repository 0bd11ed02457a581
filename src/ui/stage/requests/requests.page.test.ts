import { fireEvent } from '@testing-library/dom'
import { expect, it } from 'vitest'
import { newClusterDefaults } from '#engine/lab/spec/spec'
import shop from '../../../testing/fixtures/shop.yaml?raw'
import { renderPage } from '../../../testing/page/page'

it("shows a shop's visitors at the engine's rates, and where their requests fail", async () => {
  const page = await renderPage({ spec: { ...newClusterDefaults, masters: 1 } })
  expect(page.has('visitors')).toBe(false)
  await page.apply(shop)
  await page.advance('2m')
  await page.click('visitors-toggle')
  await page.advance('2s')
  await page.click('visitors-open')
  await page.choose('visitors-menu', 'shop.example.com/api/')
  await page.advance('12s')
  expect(page.text('visitors')).toContain('All succeed')
  const counts = page.session.lab.get()!.requests!
  const rateOf = (edge: RegExp) =>
    page.all('wire', { edge }).reduce((sum, { dataset }) => sum + Number(dataset.rate), 0)
  const pods = page.all('wire', { kind: 'endpoint' }).map(({ dataset }) => dataset.pod)
  expect(pods).toHaveLength(6)
  for (const pod of pods) {
    const legs = counts.filter(({ route }) => route.pod === pod)
    expect(legs).not.toEqual([])
    expect(rateOf(new RegExp(`>pod:${pod}$`))).toBeCloseTo(
      legs.reduce((sum, leg) => sum + leg.perSecond, 0),
      1,
    )
  }
  // The visits pass the Ingress and its controller's pods, which call the app's pods directly.
  for (const edge of [
    /^visitors>/,
    /shop>pod:ingress-nginx/,
    /^pod:ingress-nginx.*>pod:default\/frontend/,
  ])
    expect(rateOf(edge)).toBeCloseTo(5, 0)
  expect(page.get('wire', { kind: 'gate' }).dataset.flow).toBe('idle')
  expect(page.all('wire', { edge: /master/ })).toEqual([])

  const stream = () => page.session.lab.get()!.traffic![0]!
  const { sent } = stream()
  for (const value of [3, 4, 5]) fireEvent.change(page.get('visitors-rate'), { target: { value } })
  await page.wait()
  expect(stream()).toMatchObject({ perSecond: 50, sent })
  expect(page.get('visitors-rate').getAttribute('aria-valuetext')).toBe('50 per second')
  await page.click('undo')
  expect(stream()).toMatchObject({ perSecond: 5, sent })

  await page.apply(shop.replace('[api, report]', '[report]'))
  await page.advance('1m')
  const marks = page.all('failure-mark').map(({ dataset }) => `${dataset.edge} ${dataset.word}`)
  expect(marks).toEqual(['default/db>pod:default/db-0 blocked'])
  expect(page.text('visitors')).toContain('All fail')

  await page.click('visitors-toggle')
  expect(page.get('visitors').dataset.state).toBe('stopped')
  expect(page.text('visitors-menu')).toBe('shop.example.com/api/')
  await page.act(page.get('service', { name: 'frontend' }), 'Keep sending from inside')
  await page.advance('3s')
  expect(page.text('visitors')).toMatch(/From inside.*All succeed/)
  expect(page.get('wire', { edge: 'visitors>default/frontend' }).dataset.flow).toBe('active')

  await page.click('visitors-toggle')
  const lesson = { name: 'lesson', from: 'internet', url: 'http://shop.example.com/a' }
  await page.command({ type: 'startTraffic', ...lesson })
  await page.click('visitors-toggle')
  await page.click('visitors-toggle')
  await page.choose('visitors-menu', 'shop.example.com/')
  expect(page.session.lab.get()!.traffic).toMatchObject([lesson, { name: 'traffic' }])
})
