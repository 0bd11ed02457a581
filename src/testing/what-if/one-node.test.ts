import { expect, it } from 'vitest'
import { presets } from '#engine/lab/spec/presets'
import { omissionsIn } from '#teaching/what-if/text/report-text'
import { exposed, reportOn, startApp, tier } from './local-pool'

const minikube = presets.find(({ id }) => id === 'minikube')?.spec

it("tries the only node, doesn't blame the app for its loss, and spreads no pods", async () => {
  const engine = await startApp(tier('web', exposed), minikube)
  const only = ['power-off', 'upgrade', 'leader', 'delete-pod']
  const report = await reportOn(engine, { only, skipsFixes: false })
  engine.close()
  expect(
    report.rows.map(({ experiment, outcome }) => [
      experiment.title,
      outcome?.recovered,
      outcome?.findings[0]?.flaw,
    ]),
  ).toEqual([
    ['minikube loses power', false, undefined],
    ['minikube is upgraded', true, undefined],
    ['the pod of web is deleted', true, 'one pod'],
  ])
  const changes = report.weakSpots[0]?.fix?.changes.map(({ kind }) => kind)
  expect(changes).toEqual(['replicas', 'probe', 'pre-stop'])
  expect(omissionsIn(report).join()).toContain('Only minikube runs pods')
  expect(report.visit.url).toContain('192.168.49.2')
})
