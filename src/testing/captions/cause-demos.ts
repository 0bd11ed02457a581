// Demos in which a caption is easily given a false cause, or placed before its cause.
import { DEPLOYMENTS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { webDeployment } from '../scenario/manifest'
import { type Demo, imagePatch, workload } from './demo'
import type { DemoRunner } from './demo-runner'

const masters = ['master-1', 'master-2', 'master-3', 'master-4']

function startWeb(runner: DemoRunner): void {
  runner.scenario.apply(webDeployment('web', 3, 'nginx:1.27'))
  runner.observe(seconds(20))
}

const killedComponent: Demo = {
  title: 'A killed scheduler is followed by a standby',
  play(runner) {
    const { scenario } = runner
    scenario.machine(scenario.leaseHolder('kube-scheduler') as string).crash('kube-scheduler')
    runner.observe(seconds(40))
    const takeover = runner.displayed().at(-1) ?? ''
    scenario.expect(
      'the lease runs out after the kill',
      /ran out.* active scheduler/.test(takeover),
    )
  },
}

const backInTime: Demo = {
  title: 'A worker comes back before its pod is replaced',
  play(runner) {
    const { scenario } = runner
    const isCountingDown = () =>
      runner.displayed().some((text) => text.includes('will be replaced'))
    startWeb(runner)
    scenario.machine('worker-1').powerOff()
    runner.observe(seconds(80))
    scenario.expect('a caption counts down to the eviction', isCountingDown())
    scenario.machine('worker-1').powerOn()
    runner.observe(seconds(30))
    scenario.expect('the countdown is withdrawn', !isCountingDown())
  },
}

const zoneOutage: Demo = {
  title: 'The Nodes of one zone lose their pods one after the other',
  spec: { workers: 4 },
  play(runner) {
    runner.scenario.apply(webDeployment('web', 8, 'nginx:1.27'))
    runner.observe(seconds(20))
    for (const id of ['worker-1', 'worker-4']) runner.scenario.machine(id).powerOff()
    runner.observe(seconds(80))
  },
}

const noQuorum: Demo = {
  title: 'Without a quorum, a lost worker goes unnoticed',
  play(runner) {
    const { scenario } = runner
    startWeb(runner)
    const leader = scenario.expectLeader()
    scenario.machine(leader).powerOff()
    runner.observe(seconds(30))
    const follower = masters.find((id) => id !== leader && id !== scenario.expectLeader()) as string
    scenario.machine(follower).powerOff()
    runner.observe(seconds(30))
    scenario.machine('worker-1').powerOff()
    runner.observe(minutes(1))
  },
}

const countedAnew: Demo = {
  title: 'A new node controller counts from its own start',
  play(runner) {
    const { scenario } = runner
    scenario.machine('worker-1').powerOff()
    runner.observe(seconds(10))
    const active = scenario.leaseHolder('kube-controller-manager') as string
    scenario.machine(active).crash('kube-controller-manager')
    runner.observe(seconds(90))
  },
}

const split: Demo = {
  title: 'Split the network',
  spec: { masters: 4 },
  play(runner) {
    const { scenario } = runner
    const splitOff = (minority: readonly string[]) => {
      const others = masters.filter((id) => !minority.includes(id))
      scenario.perform({ type: 'splitNetwork', groups: [minority, others] })
      runner.observe(seconds(10))
      scenario.perform({ type: 'healNetwork' })
      runner.observe(seconds(40))
    }
    splitOff([scenario.expectLeader()])
    const stepsDown = runner.displayed().some((text) => /1 of 4 votes.* stepped down/.test(text))
    scenario.expect('the old leader steps down', stepsDown)
    const leader = scenario.expectLeader()
    splitOff([leader, masters.find((id) => id !== leader) as string])
  },
}

const rollback: Demo = {
  title: 'Requests during an update, a failed update and a rollback',
  play(runner) {
    const { scenario } = runner
    startWeb(runner)
    scenario.perform({ type: 'startTraffic', from: 'outside', url: 'http://web.default' })
    scenario.patch(DEPLOYMENTS, 'default/web', imagePatch('nginx:1.28'))
    runner.observe(seconds(0.5))
    const progress = runner.displayed().at(-1) ?? ''
    scenario.expect(
      `all old pods serve: ${progress}`,
      progress.endsWith('0 new pods ready, 1 starting, 3 old.'),
    )
    runner.observe(seconds(30))
    scenario.patch(DEPLOYMENTS, 'default/web', imagePatch('nginx:1.99'))
    runner.observe(seconds(15))
    scenario.patch(DEPLOYMENTS, 'default/web', imagePatch('nginx:1.28'))
    runner.observe(seconds(20))
    scenario.patch(DEPLOYMENTS, 'default/web', { spec: { replicas: 0 } })
    runner.observe(seconds(10))
    scenario.patch(DEPLOYMENTS, 'default/web', { spec: { replicas: 1 } })
    runner.observe(seconds(20))
  },
}

const autoscalers: Demo = {
  title: 'Autoscalers add pods and workers, and remove them',
  spec: { provider: 'cloud', workers: 2, workerCpu: '1' },
  play(runner) {
    const { scenario } = runner
    const container = "image: 'nginx:1.27', resources: { requests: { cpu: 600m } }"
    scenario.apply(workload('Deployment', 'elastic', container))
    runner.observe(seconds(10))
    const autoscaler = (minReplicas: number, maxReplicas: number) => `
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: elastic, namespace: default }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: elastic }
  minReplicas: ${minReplicas}
  maxReplicas: ${maxReplicas}
`
    scenario.apply(autoscaler(4, 4))
    runner.observe(minutes(3))
    scenario.apply(autoscaler(1, 1))
    runner.observe(minutes(13))
  },
}

export const causeDemos = [
  killedComponent,
  backInTime,
  zoneOutage,
  noQuorum,
  countedAnew,
  split,
  rollback,
  autoscalers,
]
