// The clock's controls and the timeline.
import { beforeEach, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { crashingPod, web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { timersOf } from '../kinds/cluster/timers'

const CAPTIONS_MAX = 20

let page: TestPage

const speed = () => page.get('clock').dataset.speed
const marks = (title: string) => page.all('mark').filter((mark) => mark.title.includes(title))
const highlightedLines = (text: string) =>
  page.texts('feed-line', { pointed: 'true' }).filter((line) => line.includes(text))

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1 } })
})

it('pauses and steps to the next event and API write, from the palette and by keyboard', async () => {
  const timestamp = /^\d\d:\d\d:\d\d\.\d{3} /
  const byPalette = (id: string) => async () => {
    await page.choose('page-menu-toggle', 'palette')
    await page.press('step to')
    await page.click(page.select(`[data-command="${id}"]`))
  }
  const byKey = (key: string) => () => page.press(key)
  for (const [stepToEvent, stepToWrite] of [
    [byPalette('step-event'), byPalette('step-write')],
    [byKey(','), byKey('w')],
  ] as const) {
    await page.press(' {Escape}', page.machine('worker-1'))
    await page.press('1')
    expect(speed()).toBe('1')
    await stepToEvent()
    const event = { notice: page.text('notice'), time: page.time }
    expect(event.notice).toMatch(timestamp)
    expect(speed()).toBe('0')
    await stepToWrite()
    expect(page.text('notice')).toMatch(timestamp)
    expect(page.text('notice')).not.toBe(event.notice)
    expect(page.time).toBeGreaterThan(event.time)
    expect(speed()).toBe('0')
    expect(page.has('stop-run')).toBe(false)
  }
})

it('steps through the captions of a crash loop, and jumps to the next restart', async () => {
  await page.apply(crashingPod)
  expect(page.text('notice')).toContain('pod/crash created')
  const caption = () => page.texts('caption').join()
  for (let n = 0; n < CAPTIONS_MAX && !caption().includes('keeps ending'); n += 1) {
    const before = page.time
    await page.click('next-step')
    expect(page.time).toBeGreaterThan(before)
    expect(speed()).toBe('0')
  }
  expect(caption()).toMatch(/keeps ending.*The next try is in \d+ s\./)
  expect(page.get('pod').dataset.state).toBe('backing-off')
  expect(page.text('pod')).toMatch(/\d restarts?|↻\d/)
  const before = page.time
  await page.press('j')
  expect(page.text('notice')).toContain('the kubelet restarts crash')
  expect(page.time).toBeGreaterThan(before + seconds(1))
})

it('announces no restart on a machine that is off', async () => {
  await page.apply(crashingPod)
  await page.until(() => expect(page.text('narrator')).toContain('exit code 3'))
  await page.until(() => expect(page.get('pod').dataset.state).toBe('backing-off'))
  await page.act(page.machine(page.get('pod').dataset.node!), 'Power off')
  await page.press('j')
  expect(page.text('notice')).toContain('becomes NotReady')
})

it("fast-forwards to the next timer, and highlights a clicked mark's events", async () => {
  await page.act(page.machine('worker-3'), 'Power off')
  await page.until(() => expect(timersOf(page.session).get()).toHaveLength(1))
  await page.press('j', document.body)
  expect(page.text('notice')).toContain('worker-3 becomes NotReady')
  await page.until(() => expect(page.machine('worker-3').dataset.ready).toBe('Unknown'), {
    within: '6s',
  })

  await page.apply(web(2, 'nginx:1.27'))
  await page.settle()
  await page.click(marks('web runs nginx')[0]!)
  expect(highlightedLines('web runs nginx')).toHaveLength(1)
  // Events at nearly the same time share one mark, whatever their kind.
  expect(page.get('inspector').dataset.kind).toMatch(/deployment|machine/)
  await page.fill(page.select('[aria-label="Find in events"]'), 'web runs nginx')
  expect(page.all('feed-line')).toHaveLength(1)
})

it('reaches a mark and resets the cluster by keyboard', async () => {
  await page.act(page.machine('worker-1'), 'Cordon')
  expect(page.text('notice')).toContain('node/worker-1 cordoned')
  await page.until(() => expect(marks('cordoned').length).toBe(1))
  await page.press('{Home}{End}{Enter}', page.role('slider', /^Timeline/))
  expect(highlightedLines('worker-1 was cordoned')).toHaveLength(1)
  expect(page.has('inspector')).toBe(true)

  await page.press('r')
  expect(page.roles('alertdialog')).toHaveLength(1)
  await page.press('{Tab}{Enter}')
  expect(page.roles('alertdialog')).toHaveLength(0)
  expect(page.all('machine', { ready: 'True' })).toHaveLength(4)
  expect(page.has('inspector')).toBe(false)
})
