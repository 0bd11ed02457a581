import { expect, it } from 'vitest'
import { chainOf, stepsOf } from '../../../testing/fixtures/cause-steps'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { DEPLOYMENTS, PODS } from '../../api/resources'
import { writeOf } from '../../client/causes'
import { chainTo } from '../../explain/stories/chain'
import { minutes, seconds } from '../../sim/time'

const deployment = (replicas: number, image = 'nginx:1.27') => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "${image}"}]}`

const job = (command: string, more: string) => `
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  ${more}
  template:
    spec:
      restartPolicy: Never
      containers: [{name: work, image: busybox, command: ${command}}]`

function start(manifest: string): Scenario {
  const c = scenario({ masters: 1, workers: 2 })
  c.boot()
  c.apply(manifest)
  c.advance(seconds(20))
  return c
}

const podNames = (c: Scenario) => c.list(PODS, 'default').map(({ metadata }) => metadata.name)

it('traces a replacement to the power cut through both timeouts, also after the manager restarts', () => {
  const c = start(deployment(2))
  c.machine('worker-2').powerOff()
  c.advance(seconds(100))
  c.machine('master-1').crash('kube-controller-manager')
  c.until('a pod is replaced', () => stepsOf(c, 'create', 'Pod').length === 3, minutes(7))
  expect(chainOf(c, stepsOf(c, 'create', 'Pod').at(-1))).toEqual([
    'user powerOff Node',
    'node-controller timeout Node: received no heartbeat from worker-2 for 50 s',
    'node-controller update Node',
    'node-controller patch Node: saw that worker-2 was unreachable',
    'taint-eviction-controller timeout Pod: waited 300 s after it took over, as long as {pod} tolerates the unreachable taint',
    'taint-eviction-controller delete Pod',
    'replicaset-controller create Pod: wanted 2 pods and saw 1',
  ])
})

it('gives each pod of one sync its own cause, and the status write no decision', () => {
  const c = start(deployment(2))
  c.machine('master-1').crash('kube-controller-manager')
  const deleted = podNames(c)
  for (const name of deleted) c.delete(PODS, `default/${name}`)
  c.patch(DEPLOYMENTS, 'default/web', { spec: { replicas: 3 } })
  c.advance(minutes(1))
  const firstSteps = stepsOf(c, 'create', 'Pod')
    .slice(2)
    .map((step) => chainTo(c.sim.causes, step).steps[0]?.object?.name)
  expect(firstSteps.sort()).toEqual(['web', ...deleted].sort())
  const statusWrites = stepsOf(c, 'update', 'ReplicaSet').filter(
    (step) => writeOf(step)?.subresource === 'status',
  )
  expect(new Set(statusWrites.map(({ decision }) => decision))).toEqual(new Set([undefined]))
})

it("traces a rollout's last pod to the new template, although a pod was deleted meanwhile", () => {
  const c = start(deployment(3))
  c.apply(deployment(3, 'nginx:1.28'))
  c.until('a new pod exists', () => stepsOf(c, 'create', 'Pod').length === 4)
  c.delete(PODS, `default/${stepsOf(c, 'create', 'Pod').at(-1)?.object?.name}`)
  c.advance(minutes(1))
  expect(chainOf(c, stepsOf(c, 'create', 'Pod').at(-1))).toEqual([
    'user patch Deployment',
    'deployment-controller update ReplicaSet: counted 3 pods and was allowed 4 (maxSurge)',
    'replicaset-controller create Pod: wanted 3 pods and saw 2',
  ])
})

it("traces a Job's retry to the failed pod, and its deletion to its TTL", () => {
  const c = start(job('["false"]', 'backoffLimit: 1\n  ttlSecondsAfterFinished: 5'))
  c.advance(seconds(30))
  const retry = chainOf(c, stepsOf(c, 'create', 'Pod')[1])
  expect(retry.slice(-3)).toEqual([
    'kubelet patch Pod',
    'job-controller timeout Job: waited for the backoff that follows a failed pod',
    'job-controller create Pod: wanted 1 pod running and saw 0',
  ])
  const deletion = chainOf(c, stepsOf(c, 'delete', 'Job')[0])
  expect([deletion[0], deletion.at(-2)]).toEqual([
    'user create Job',
    "ttl-after-finished-controller timeout Job: waited 5 s, the Job's ttlSecondsAfterFinished",
  ])
})
