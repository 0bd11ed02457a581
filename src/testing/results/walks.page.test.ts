// Plays the diagnosis swarm's random actions in the page, and compares the narrator with the cards.

import { expect, it } from 'vitest'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import type { LabState } from '#engine/lab/state'
import { randomStream } from '#engine/sim/random'
import { sampleOf } from '../../tools/test-run/landing'
import { engines } from '../page/lifecycle'
import { renderPage, type TestPage } from '../page/page'
import { textOf } from '../page/queries'
import { app, edits, faults, repairs } from '../swarm/diagnosis/actions'
import { pick } from '../swarm/faults'

const seeds = Array.from({ length: Number(process.env.KUBARIUM_WALKS ?? 2) }, (_, at) => at + 1)

/** Compares the cards with the entries that the narrator's line is about, and returns their number. */
function compare(
  page: TestPage,
  { report, diagnosis }: LabState = page.session.lab.get()!,
): number {
  const line = textOf(page.get('narrator').querySelector<HTMLElement>('span[data-tone]')!)
  if (!report || !line.includes(report.text)) return 0
  const cards = [...page.all('deployment'), ...page.all('workload')]
  const entries = diagnosis!.entries.filter(({ id }) => report.entries.includes(id))
  const isAnswering = page.get('api').dataset.state === 'answering'
  for (const { object, state, cause, counts } of entries) {
    if (cause?.type === 'off') expect(page.machine(cause.machine).dataset.power, line).toBe('off')
    // Without the API, the cards show its last known state.
    const card = isAnswering && counts && cards.find(({ dataset }) => dataset.name === object?.name)
    if (!card || object?.kind === 'Job') continue
    expect(page.readyPods(object?.name).length, line).toBeGreaterThanOrEqual(counts.ready)
    if (object?.kind !== 'DaemonSet') expect(card.dataset.wanted, line).toBe(`${counts.wanted}`)
    if (state === 'stuck') expect(card.dataset.tone, line).toBe('red')
  }
  if (report.tone === 'good') {
    expect(isAnswering, line).toBe(true)
    expect(
      cards.map(({ dataset }) => dataset.tone),
      line,
    ).not.toContain('red')
    if (report.outcome === 'healed') expect(page.text('visitors'), line).toContain('All succeed')
  }
  return entries.length
}

it.each(sampleOf(seeds, 2))('DG13: the narrator agrees with the cards, seed %i', async (seed) => {
  const page = await renderPage({ spec: { seed, masters: seed % 2 ? 1 : 3, storage: true } })
  const { cluster, transport } = engines.at(-1)!
  const random = randomStream(seed, 'swarm/page')
  await page.apply(app.map((object) => JSON.stringify(object)).join('\n---\n'))
  await page.advance('1m')
  await page.command({
    type: 'startTraffic',
    from: 'outside',
    url: 'http://web.default',
    perSecond: 1,
  })
  const breaking = () => pick(random, random.chance(700) ? faults : edits)
  // A planted bug: the line calls a machine off that is on.
  const lab = page.session.lab.get()!
  const off = { id: 'machine/worker-1', cause: { type: 'off', machine: 'worker-1' } } as Entry
  const report = { ...lab.report!, text: '', entries: [off.id] }
  expect(() => compare(page, { ...lab, report, diagnosis: { entries: [off] } })).toThrow(
    /to be 'off'/,
  )
  let count = 0
  for (const actions of [[breaking()], [breaking()], repairs, [breaking(), breaking()], repairs]) {
    const target = { cluster, sim: cluster.sim, spec: cluster.spec }
    for (const input of actions.flatMap((action) => action(target, random))) {
      if ('type' in input) await page.session.engine.lab.command([input])
      else void transport.send(input)
    }
    for (const by of ['1s', '3s', '10s', '50s', '5m'].slice(0, random.between(3, 6))) {
      await page.advance(by)
      count += compare(page)
    }
  }
  expect(count).toBeGreaterThan(10)
})
