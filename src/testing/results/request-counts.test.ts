// What a result says about requests agrees with the client's own counts.
import { expect, it, vi } from 'vitest'
import { VisitTally } from '#engine/explain/results/visit-tally'
import { placesText } from '#engine/lab/explanations/result'
import { seconds } from '#engine/sim/time'
import { scenario } from '../scenario/scenario'

const deleteOne = 'kubectl delete $(kubectl get pods -o name | head -1)'
const emptyPages =
  'for p in $(kubectl get pods -o name); do kubectl exec $p -- rm /usr/share/nginx/html/index.html; done'

/** Returns how a result disagrees with the Visitors card, and its words. */
function compare(replicas: number, setup: string, action: string) {
  const c = scenario({ masters: 1, workers: 2 }, { freezes: false })
  c.boot()
  const { results } = c.cluster
  const type = (line: string) => {
    c.inject('test', () => c.cluster.type({ session: 'a', line }))
    c.advance(seconds(20))
  }
  const counts = () => {
    const statuses = Object.entries(c.state.traffic?.[0]?.statuses ?? {})
    const sum = (holds: (status: number) => boolean) =>
      statuses.reduce((total, [status, count]) => total + (holds(Number(status)) ? count : 0), 0)
    return {
      failed: sum((one) => one === 0 || one >= 500),
      red: sum((one) => one === 0 || one >= 400),
    }
  }
  type(`kubectl create deploy web --image=nginx --replicas=${replicas}`)
  type(`kubectl expose deploy web --port=80; ${setup}`)
  c.perform({ type: 'startTraffic', from: 'outside', url: 'http://web.default', perSecond: 20 })
  c.advance(seconds(15))
  const before = counts()
  c.inject('test', () => c.cluster.type({ session: 'a', line: action }))
  c.advance(seconds(30))
  const after = counts()
  const report = results.report(c.cluster.diagnose())!
  const text = placesText(report)
  const [failed, red] = [after.failed - before.failed, after.red - before.red]
  const faults = [
    (report.failedVisits ?? failed) !== failed && `counts ${report.failedVisits}, not ${failed}`,
    text.includes('No visit failed') && red > 0 && `denies ${red} errors`,
    report.tone === 'good' && red > failed && 'is green beside a red card',
  ]
  return { faults: faults.filter(Boolean), text }
}

it.each([
  ['the only pod is deleted', 1, 'true', deleteOne, /\d+ visits? failed/],
  ['a Deployment grows', 2, 'true', 'kubectl scale deploy web --replicas=3', /No visit failed/],
  [
    'a pod is added to some that answer 403',
    2,
    emptyPages,
    'kubectl scale deploy web --replicas=3',
    /status 403/,
  ],
] as const)(
  "DG21: agrees with the client's counts when %s",
  (_, replicas, setup, action, words) => {
    expect(compare(replicas, setup, action)).toEqual({
      faults: [],
      text: expect.stringMatching(words),
    })
  },
)

it('catches a tally that overlooks client errors', () => {
  const { add } = VisitTally.prototype
  const spy = vi.spyOn(VisitTally.prototype, 'add')
  spy.mockImplementation(function (this: VisitTally, visit) {
    add.call(this, { ...visit, responses: [] })
  })
  const { faults } = compare(2, emptyPages, 'kubectl scale deploy web --replicas=3')
  spy.mockRestore()
  expect(faults).toEqual([expect.stringContaining('denies'), 'is green beside a red card'])
})
