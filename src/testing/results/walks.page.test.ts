// Plays the diagnosis swarm's random actions in the page, and compares the narrator with the cards.
import { expect, it } from 'vitest'
import { randomStream } from '../../sim/random'
import { machinesCalled } from '../checkers/result-rules'
import { engines } from '../page/lifecycle'
import { renderPage, type TestPage } from '../page/page'
import { textOf } from '../page/queries'
import { app, edits, faults, repairs } from '../swarm/diagnosis/actions'
import { pick } from '../swarm/faults'

const seeds = Array.from({ length: Number(process.env.KUBARIUM_WALKS ?? 2) }, (_, at) => at + 1)

/** Returns the number of statements that it could compare. */
function compare(page: TestPage): number {
  const element = page.get('narrator').querySelector<HTMLElement>('span[data-tone]')!
  const line = textOf(element)
  const cards = [...page.all('deployment'), ...page.all('workload')]
  let count = 0
  const expectCard = (value: unknown) => {
    count++
    return expect(value, line)
  }
  for (const id of machinesCalled(line, 'off'))
    expectCard(page.machine(id).dataset.power).toBe('off')
  // Without the API, the cards show its last known state, and the line has to say so.
  if (page.get('api').dataset.state !== 'answering') {
    expectCard(element.dataset.tone).not.toBe('good')
    return count
  }
  for (const [, id = ''] of line.matchAll(/(\S+) is [^.]*, but its Node is still Ready/g))
    expectCard(textOf(page.machine(id))).not.toContain('NotReady')
  for (const [, name, ready, wanted] of line.matchAll(/(\S+) has (\d+) of (\d+) pods? ready/g)) {
    expectCard(page.readyPods(name).length).toBeGreaterThanOrEqual(Number(ready))
    const card = cards.find(({ dataset }) => dataset.name === name)
    if (card) expectCard(card.dataset.wanted).toBe(wanted)
  }
  for (const [, name] of line.matchAll(/(\S+) (?:can't heal yet|is (?:still )?stuck)/g)) {
    const card = cards.find(({ dataset }) => dataset.name === name)
    if (card) expectCard(card.dataset.tone).toBe('red')
  }
  for (const [, node] of line.matchAll(/(?:lost|out of reach) on (worker-\d)/g))
    expectCard(page.pods({ node })).not.toEqual([])
  if (element.dataset.tone === 'good') {
    expectCard(cards.map(({ dataset }) => dataset.tone)).not.toContain('red')
    if (/^(Healed|Recovered)/.test(line)) expectCard(page.text('visitors')).toContain('All succeed')
  }
  return count
}

it.each(seeds)('DG13: the narrator agrees with the cards, seed %i', async (seed) => {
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
  expect(count).toBeGreaterThan(0)
})
