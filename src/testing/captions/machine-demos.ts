import { DEPLOYMENTS, NODES, PODS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { webDeployment } from '../scenario/manifest'
import { nodeOf, podsOf } from '../scenario/queries'
import { workstationAt } from '../workstation/workstation'
import { type Demo, imagePatch } from './demo'

const failures: Demo = {
  title: 'What can go wrong, and who repairs it',
  play(runner) {
    const { scenario } = runner
    scenario.apply(webDeployment('web', 6, 'nginx:1.27'))
    runner.observe(minutes(1))
    scenario.machine('worker-2').powerOff()
    runner.observe(minutes(7))
    scenario.machine('worker-2').powerOn()
    runner.observe(minutes(2))
    const leader = scenario.expectLeader()
    scenario.machine(leader).powerOff()
    runner.observe(minutes(2))
    scenario.machine(leader).powerOn()
    runner.observe(minutes(2))
    scenario.patch(DEPLOYMENTS, 'default/web', imagePatch('nginx:1.99'))
    runner.observe(minutes(4))
    scenario.patch(DEPLOYMENTS, 'default/web', imagePatch('nginx:1.27'))
    runner.observe(minutes(2))
  },
}

const machines: Demo = {
  title: 'Machines that go and come back',
  play(runner) {
    const { scenario } = runner
    scenario.apply(webDeployment('web', 6))
    runner.observe(seconds(20))
    scenario.machine('worker-1').powerOff()
    scenario.machine('worker-2').powerOff()
    runner.observe(minutes(7))
    scenario.machine('worker-1').powerOn()
    scenario.machine('worker-2').powerOn()
    runner.observe(minutes(1))
    scenario.machine('worker-1').restart()
    runner.observe(minutes(1))
    scenario.machine('worker-3').crash('containerd')
    runner.observe(minutes(1))
    const { type } = workstationAt(scenario)
    for (const verb of ['stop', 'start']) {
      type(`ssh worker-3 systemctl ${verb} containerd`)
      runner.observe(minutes(1))
    }
    scenario.machine('lb-1').powerOff()
    runner.observe(minutes(2))
    scenario.machine('lb-1').powerOn()
    runner.observe(minutes(1))
    for (const id of ['master-1', 'master-2', 'master-3']) scenario.machine(id).powerOff()
    runner.observe(minutes(1))
    for (const id of ['master-1', 'master-2', 'master-3']) scenario.machine(id).powerOn()
    runner.observe(minutes(2))
  },
}

const quorum: Demo = {
  title: 'Lose the quorum and get it back',
  play(runner) {
    const { scenario } = runner
    scenario.apply(webDeployment('web', 3))
    runner.observe(seconds(20))
    scenario.machine('master-1').powerOff()
    runner.observe(seconds(30))
    scenario.machine('master-2').powerOff()
    runner.observe(minutes(2))
    scenario.machine('master-3').powerOff()
    runner.observe(seconds(10))
    scenario.machine('master-3').powerOn()
    runner.observe(seconds(30))
    scenario.machine('master-1').powerOn()
    runner.observe(minutes(2))
    scenario.machine('master-2').powerOn()
    runner.observe(minutes(1))
  },
}

const network: Demo = {
  title: 'Cut the network',
  play(runner) {
    const { scenario } = runner
    scenario.apply(webDeployment('web', 3))
    runner.observe(seconds(20))
    scenario.machine('worker-1').isolate()
    runner.observe(minutes(2))
    scenario.machine('worker-1').reconnect()
    runner.observe(minutes(1))
    const leader = scenario.expectLeader()
    scenario.machine(leader).isolate()
    runner.observe(minutes(1))
    scenario.machine(leader).reconnect()
    runner.observe(minutes(1))
    scenario.machine('worker-3').slowLinks('2s')
    runner.observe(minutes(1))
    scenario.machine('worker-3').reconnect()
    runner.observe(seconds(30))
  },
}

const drain: Demo = {
  title: 'Drain a worker under a budget',
  play(runner) {
    const { scenario } = runner
    scenario.apply(webDeployment('web', 3))
    scenario.apply(`
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web, namespace: default }
spec: { minAvailable: 2, selector: { matchLabels: { app: web } } }
`)
    runner.observe(seconds(30))
    const node = nodeOf(podsOf(scenario, 'web')[0]!)
    scenario.patch(NODES, node, { spec: { unschedulable: true } })
    for (const pod of podsOf(scenario, 'web').filter((pod) => nodeOf(pod) === node)) {
      const { name, namespace } = pod.metadata
      scenario.sendRaw({
        method: 'POST',
        path: `/api/v1/namespaces/${namespace}/pods/${name}/eviction`,
        body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } },
      })
      runner.observe(seconds(10))
    }
    runner.observe(minutes(1))
    scenario.patch(NODES, node, { spec: { unschedulable: null } })
    runner.observe(seconds(10))
  },
}

const barePod: Demo = {
  title: 'A pod that nothing replaces',
  play(runner) {
    const { scenario } = runner
    scenario.apply(`
apiVersion: v1
kind: Pod
metadata: { name: alone, namespace: default }
spec: { containers: [{ name: main, image: 'nginx:1.27' }] }
`)
    runner.observe(seconds(20))
    scenario.machine(nodeOf(scenario.view(PODS).get('default/alone')!)).powerOff()
    runner.observe(minutes(7))
  },
}

export const machineDemos = [failures, machines, quorum, network, drain, barePod]
