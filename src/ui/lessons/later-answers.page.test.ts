import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'

const rush =
  'lab startTraffic --name visitors --from internet --url http://any-worker:30080 --per-second 10'

it.each([
  ['probes-that-kill', 'lab slowLinks worker-3 --latency 500ms', /times out/],
  [
    'too-many-connections',
    `${rush}; kubectl scale deploy api --replicas=5`,
    /free connection|too many clients/,
  ],
])('the narrator keeps the cause in %s until its question is answered', async (id, line, cause) => {
  const page = await renderPage({ hash: `#lesson=${id}` })
  const expectPhase = (phase: string) => expect(page.get('lesson').dataset.phase).toBe(phase)
  const seen: string[] = []
  const read = async () => {
    const [more] = page.all('more-messages')
    if (more?.getAttribute('aria-expanded') === 'false') await page.click(more)
    seen.push(page.text('narrator'))
  }
  await page.shows(() => expectPhase('question'))
  await page.click(page.all('lesson-choice')[0]!)
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.until(() => read().then(() => expectPhase('done')), { every: '5s' })
  await page.until(() => expect(JSON.stringify(page.session.lab.get()?.report)).toMatch(cause))
  await read()

  await page.click('lesson-next')
  await page.shows(() => expectPhase('question'))
  await read()
  expect([page.has('result'), page.has('action-progress')]).toEqual([false, false])
  expect(seen.join('\n')).not.toMatch(cause)
  await page.click(page.all('lesson-choice')[0]!)
  await page.until(() => read().then(() => expect(seen.at(-1)).toMatch(cause)))
})
