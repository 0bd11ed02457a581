import { CRONJOBS, DEPLOYMENTS, JOBS, NODES, PODS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { webDeployment } from '../scenario/manifest'
import { nodeOf, podsOf } from '../scenario/queries'
import { type Demo, imagePatch, workload } from './demo'

const scale = (replicas: number) => ({ spec: { replicas } })

const job = (name: string, spec: string) => `
apiVersion: batch/v1
kind: Job
metadata: { name: ${name}, namespace: default }
spec: ${spec}
`

const crashes: Demo = {
  title: 'Programs that end',
  play(runner) {
    const { scenario } = runner
    const command = "image: 'busybox:1.36', command: [sh, -c, 'sleep 2; exit 3']"
    scenario.apply(workload('Deployment', 'crash', command))
    runner.observe(minutes(3))
    scenario.delete(DEPLOYMENTS, 'default/crash')
    const missingCommand = "image: 'nginx:1.27', command: [/bin/launch-everything]"
    scenario.apply(workload('Deployment', 'lost', missingCommand))
    runner.observe(minutes(1))
    scenario.delete(DEPLOYMENTS, 'default/lost')
    runner.observe(seconds(40))
    scenario.apply(`
apiVersion: v1
kind: Pod
metadata: { name: once, namespace: default }
spec: { restartPolicy: Never, containers: [{ name: main, image: 'busybox:1.36', command: [sh, -c, 'exit 1'] }] }
`)
    runner.observe(seconds(20))
    scenario.apply(webDeployment('web', 3))
    runner.observe(seconds(20))
    scenario.perform({ type: 'crashContainer', pod: podsOf(scenario, 'web')[0]!.metadata.name })
    runner.observe(seconds(30))
    scenario.delete(PODS, `default/${podsOf(scenario, 'web')[1]!.metadata.name}`)
    runner.observe(seconds(40))
  },
}

const services: Demo = {
  title: 'A Service that finds no pods',
  play(runner) {
    const { scenario } = runner
    const service = (app: string) => `
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: default }
spec: { selector: { app: ${app} }, ports: [{ port: 80 }] }
`
    scenario.apply(workload('Deployment', 'store', "image: 'nginx:1.27'", 'replicas: 2'))
    scenario.apply(service('shop'))
    runner.observe(seconds(20))
    scenario.apply(service('store'))
    runner.observe(seconds(20))
    scenario.patch(DEPLOYMENTS, 'default/store', scale(0))
    runner.observe(seconds(20))
    scenario.patch(DEPLOYMENTS, 'default/store', scale(1))
    runner.observe(seconds(20))
  },
}

const scaling: Demo = {
  title: 'Scale up and down',
  play(runner) {
    const { scenario } = runner
    scenario.apply(webDeployment('web', 3))
    runner.observe(seconds(20))
    scenario.patch(DEPLOYMENTS, 'default/web', scale(36))
    runner.observe(seconds(30))
    scenario.patch(DEPLOYMENTS, 'default/web', scale(3))
    runner.observe(seconds(40))
    scenario.patch(DEPLOYMENTS, 'default/web', scale(0))
    runner.observe(seconds(40))
    scenario.patch(DEPLOYMENTS, 'default/web', scale(2))
    runner.observe(seconds(20))
  },
}

const updates: Demo = {
  title: 'Updates, good and bad',
  play(runner) {
    const { scenario } = runner
    scenario.apply(webDeployment('web', 4, 'nginx:1.27'))
    runner.observe(seconds(20))
    scenario.patch(DEPLOYMENTS, 'default/web', imagePatch('nginx:1.28'))
    runner.observe(seconds(30))
    const restartedAt = { 'kubectl.kubernetes.io/restartedAt': 'now' }
    const restart = { spec: { template: { metadata: { annotations: restartedAt } } } }
    scenario.patch(DEPLOYMENTS, 'default/web', restart)
    runner.observe(seconds(30))
    const containers = [{ name: 'web', command: ['sh', '-c', 'exit 1'] }]
    scenario.patch(DEPLOYMENTS, 'default/web', { spec: { template: { spec: { containers } } } })
    runner.observe(minutes(11))
    scenario.delete(DEPLOYMENTS, 'default/web')
    runner.observe(seconds(30))
  },
}

const unreadyPods: Demo = {
  title: 'Pods that do not get ready',
  play(runner) {
    const { scenario } = runner
    const probe = (kind: string) =>
      `image: 'nginx:1.27', ${kind}: { httpGet: { path: /nope, port: 80 }, periodSeconds: 2 }`
    scenario.apply(workload('Deployment', 'sick', probe('livenessProbe')))
    runner.observe(minutes(1))
    scenario.delete(DEPLOYMENTS, 'default/sick')
    scenario.apply(workload('Deployment', 'shy', probe('readinessProbe')))
    runner.observe(minutes(1))
    scenario.delete(DEPLOYMENTS, 'default/shy')
    const settings = "image: 'nginx:1.27', envFrom: [{ configMapRef: { name: settings } }]"
    scenario.apply(workload('Deployment', 'needy', settings))
    runner.observe(seconds(30))
    const metadata = { name: 'settings', namespace: 'default' }
    scenario.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata })
    runner.observe(minutes(1))
    const memoryHog =
      "image: polinux/stress, command: [stress], args: ['--vm', '1', '--vm-bytes', 150M]"
    const limits = 'resources: { limits: { memory: 100Mi } }'
    scenario.apply(workload('Deployment', 'greedy', `${memoryHog}, ${limits}`))
    runner.observe(minutes(2))
    const huge = "image: 'nginx:1.27', resources: { requests: { cpu: 100 } }"
    scenario.apply(workload('Deployment', 'huge', huge))
    runner.observe(seconds(20))
  },
}

const preemption: Demo = {
  title: 'An urgent pod takes the place of another',
  spec: { workerCpu: '1' },
  play(runner) {
    const { scenario } = runner
    scenario.send({
      method: 'POST',
      path: '/apis/scheduling.k8s.io/v1/priorityclasses',
      body: {
        apiVersion: 'scheduling.k8s.io/v1',
        kind: 'PriorityClass',
        metadata: { name: 'urgent' },
        value: 1000,
      },
    })
    const small = "image: 'nginx:1.27', resources: { requests: { cpu: 600m } }"
    scenario.apply(workload('Deployment', 'small', small, 'replicas: 3'))
    runner.observe(seconds(20))
    scenario.apply(`
apiVersion: v1
kind: Pod
metadata: { name: urgent, namespace: default }
spec:
  priorityClassName: urgent
  containers: [{ name: main, image: 'nginx:1.27', resources: { requests: { cpu: 600m } } }]
`)
    runner.observe(minutes(1))
  },
}

const batch: Demo = {
  title: 'Jobs and schedules',
  play(runner) {
    const { scenario } = runner
    const run = (command: string) =>
      `template: { spec: { restartPolicy: Never, containers: [{ name: main, image: 'busybox:1.36', command: [sh, -c, '${command}'] }] } }`
    scenario.apply(job('good', `{ completions: 3, ${run('sleep 2')} }`))
    runner.observe(seconds(30))
    scenario.apply(job('bad', `{ backoffLimit: 2, ${run('exit 1')} }`))
    runner.observe(minutes(3))
    scenario.apply(job('slow', `{ activeDeadlineSeconds: 10, ${run('sleep 100')} }`))
    runner.observe(seconds(50))
    scenario.apply(`
apiVersion: batch/v1
kind: CronJob
metadata: { name: hello, namespace: default }
spec: { schedule: '* * * * *', jobTemplate: { spec: { ${run('exit 0')} } } }
`)
    runner.observe(minutes(3))
    scenario.delete(CRONJOBS, 'default/hello')
    scenario.delete(JOBS, 'default/good')
    runner.observe(seconds(10))
  },
}

const statefulAndDaemonSets: Demo = {
  title: 'One after the other, and one on each node',
  play(runner) {
    const { scenario } = runner
    const nginx = "image: 'nginx:1.27'"
    scenario.apply(workload('StatefulSet', 'db', nginx, 'replicas: 3'))
    runner.observe(seconds(40))
    scenario.apply(workload('DaemonSet', 'agent', nginx))
    runner.observe(seconds(20))
    scenario.perform({ type: 'addWorker' })
    runner.observe(minutes(1))
    const pod = scenario.view(PODS).get('default/db-1')!
    scenario.machine(nodeOf(pod)).powerOff()
    runner.observe(minutes(7))
    scenario.delete(NODES, nodeOf(pod))
    runner.observe(minutes(2))
  },
}

export const workloadDemos = [
  crashes,
  services,
  scaling,
  updates,
  unreadyPods,
  preemption,
  batch,
  statefulAndDaemonSets,
]
