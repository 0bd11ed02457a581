// Compares the answers of Follow and Why with the files in testdata. After an intended change, record
// them again with KUBARIUM_RECORD=1, and read every sentence that changed.
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { minutes, seconds } from '#engine/sim/time'
import { StoryRunner } from './story-runner'

const scripts: { readonly [name: string]: (runner: StoryRunner) => void } = {
  deployment(runner) {
    runner.follow(runner.applyLine('web'))
    runner.why('object', runner.newest('Pod'))
    runner.why('objectState', runner.newest('Deployment'))
    runner.follow('kubectl set image deployment/web nginx=nginx:1.28')
    runner.follow(`kubectl delete pod ${runner.newest('Pod').metadata.name}`)
    runner.why('object', runner.newest('Pod'))
    runner.follow('kubectl delete -f web.yaml')
  },
  'lost-worker'(runner) {
    runner.enter(runner.applyLine('web'))
    const machine = runner.newest<Pod>('Pod').spec.nodeName as string
    runner.follow({ type: 'powerOff', machine })
    runner.why('objectState', runner.newest('Pod'))
    runner.follow({ type: 'powerOn', machine }, seconds(15))
    runner.follow(`kubectl drain ${runner.newest<Pod>('Pod').spec.nodeName} --ignore-daemonsets`)
    runner.why('object', runner.newest('Pod'))
  },
  'lost-master'(runner) {
    const { scenario } = runner
    const scheduler = scenario.leaseHolder('kube-scheduler') as string
    runner.follow(
      { type: 'crashProcess', machine: scheduler, process: 'kube-scheduler' },
      seconds(30),
    )
    const machine = scenario.expectLeader()
    runner.follow({ type: 'isolate', machine }, minutes(1))
    runner.follow({ type: 'reconnect', machine }, seconds(30))
  },
  workloads(runner) {
    runner.follow(runner.applyLine('stateful-set'))
    runner.follow(runner.applyLine('daemon-set'))
    runner.follow(runner.applyLine('job'), minutes(1))
    runner.follow(runner.applyLine('cron-job'), minutes(1))
    runner.why('object', runner.newest('Pod'))
  },
  failures(runner) {
    runner.follow(runner.applyLine('crash'), minutes(6))
    runner.why('objectState', runner.newest('Pod'))
    runner.follow(runner.applyLine('too-big'))
    runner.follow(runner.applyLine('missing-config'))
    runner.follow(runner.applyLine('quota'))
  },
  preemption(runner) {
    runner.enter(runner.applyLine('priority'))
    runner.follow('kubectl scale deployment/urgent --replicas=1')
  },
}

it.each(Object.entries(scripts))('the stories of %s', (name, play) => {
  const runner = new StoryRunner()
  play(runner)
  const file = new URL(`./testdata/${name}.txt`, import.meta.url)
  if (process.env.KUBARIUM_RECORD === '1') writeFileSync(file, runner.transcript())
  expect(runner.transcript()).toBe(readFileSync(file, 'utf8'))
})
