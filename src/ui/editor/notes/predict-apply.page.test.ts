import { expect, it } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'
import { objectsOf } from '../../../testing/scenario/manifest'
import { openMoment, recordMoment } from '../../session/moments/recorded-session'
import { predictApply } from './predict-apply'

it('predicts in the present and the past, without changing or replaying the run', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  await page.apply(web(3, 'nginx:1.27'))
  await page.untilReady('web', 3)
  await page.command({ type: 'speed', speed: 0 })
  const past = await openMoment(page.owner, await recordMoment(page.session), () =>
    expect.unreachable(),
  )
  const { traceHash } = await page.session.engine.lab.state()
  const edited = web(3, 'ngnix').replaceAll('name: web', 'name: web\n  namespace: default')
  for (const session of [page.session, past]) {
    const effects = await predictApply(session, objectsOf(edited))
    expect(effects).toMatchObject([[{ text: 'replaces 3 pods' }], []])
  }
  for (const spec of [null, 'x', [1], { template: { spec: { containers: [null] } } }]) {
    const broken = objectsOf(edited).map((object) => ({ ...object, spec }))
    expect((await predictApply(past, broken)).map(([first]) => first)).toMatchObject([{}, {}])
  }
  await page.wait()
  expect((await page.session.engine.lab.state()).traceHash).toBe(traceHash)
  past.close()
})
