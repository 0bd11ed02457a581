// What the captions and countdowns say about a worker that loses its power.
import { expect, it } from 'vitest'
import { PODS } from '#engine/api/resources'
import { millis, minutes, seconds } from '#engine/sim/time'
import { webDeployment } from '../scenario/manifest'
import { workload } from './demo'
import { DemoRunner } from './demo-runner'

const visitors = {
  type: 'startTraffic',
  from: 'outside',
  url: 'http://web.default',
  perSecond: 5,
} as const
const onWorker2 = 'nodeSelector: { kubernetes.io/hostname: worker-2 }'

it.each([0, 4, 20, 60])('is powered on again after %i s', (delay) => {
  const runner = new DemoRunner({ masters: 1, calls: true })
  const { scenario } = runner
  scenario.apply(webDeployment('web', 3))
  runner.observe(seconds(20))
  scenario.perform(visitors)
  scenario.machine('worker-2').powerOff()
  runner.observe(seconds(delay))
  scenario.machine('worker-2').powerOn()
  for (let step = 0; step < 60; step++) {
    runner.observe(millis(500))
    if (!runner.displayed().some((text) => text.includes('is on again and Ready'))) continue
    expect(scenario.state.deadlines?.map(({ type }) => type) ?? []).not.toContain('nodeNotReady')
  }
  const texts = runner.displayed().join('\n')
  if (delay > 1) expect(texts).toContain("can't reach web, which had 1 of its 3 pods on worker-2.")
  expect(texts).not.toContain('network fault')
  expect(texts).toContain('worker-2 is on again and Ready')
})

it('withdraws the forecast of an eviction as soon as the worker has power again', () => {
  const runner = new DemoRunner({ masters: 1 })
  const { scenario } = runner
  scenario.apply(webDeployment('web', 3))
  runner.observe(seconds(20))
  scenario.machine('worker-2').powerOff()
  runner.observe(seconds(70))
  const eviction = scenario.state.deadlines?.find(({ type }) => type === 'podEviction')
  const forecasts = () => runner.captions().flatMap(({ ahead }) => ahead?.endMicros ?? [])
  expect(forecasts()).toEqual([eviction?.at])
  scenario.machine('worker-2').powerOn()
  for (let step = 0; step < 40; step++, runner.observe(millis(500))) expect(forecasts()).toEqual([])
})

it("doesn't count a replaced pod when a second worker fails", () => {
  const runner = new DemoRunner({ masters: 1, calls: true })
  const { scenario } = runner
  scenario.apply(webDeployment('web', 3))
  scenario.advance(seconds(20))
  scenario.machine('worker-1').powerOff()
  scenario.advance(minutes(7))
  const pods = scenario.list(PODS, 'default').filter(({ spec }) => spec.nodeName === 'worker-2')
  scenario.perform(visitors)
  scenario.machine('worker-2').powerOff()
  runner.observe(seconds(10))
  expect(runner.displayed().join('\n')).toContain(`had ${pods.length} of its 3 pods on worker-2.`)
})

it("doesn't promise to replace a StatefulSet's, a DaemonSet's, a waiting Job's or a bare pod", () => {
  const runner = new DemoRunner({ masters: 1 })
  const { scenario } = runner
  const pod = `${onWorker2}, restartPolicy: Never, containers: [{name: web, image: nginx}]`
  for (const kind of ['Deployment', 'StatefulSet', 'DaemonSet']) {
    const manifest = workload(kind, kind.toLowerCase(), 'image: nginx')
    scenario.apply(manifest.replace('{ containers', `{ ${onWorker2}, containers`))
  }
  scenario.apply(`{apiVersion: v1, kind: Pod, metadata: {name: bare}, spec: {${pod}}}`)
  scenario.apply(
    `{apiVersion: batch/v1, kind: Job, metadata: {name: job}, spec: {podReplacementPolicy: Failed, template: {spec: {${pod}}}}}`,
  )
  runner.observe(seconds(20))
  scenario.machine('worker-2').powerOff()
  runner.observe(seconds(70))
  expect(runner.displayed().join('\n')).toContain('NotReady. 1 of its 5 pods will be replaced in')
})
