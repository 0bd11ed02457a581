import { expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { seconds } from '../../../sim/time'

const podsMax = 40
const rejection = `is forbidden: exceeded Kubarium's limit of ${podsMax} pods`

const lab = scenario({ masters: 1, workers: 1 }, { podsMax })
lab.boot()
const { type } = workstationAt(lab)
const countPods = (where = '-A') => Number(type(`kubectl get pods ${where} -o name | wc -l`).stdout)

function create(apiVersion: string, kind: string, spec: object): void {
  const name = kind.toLowerCase()
  const restartPolicy = kind === 'Job' ? 'Never' : 'Always'
  const template = {
    metadata: { labels: { app: name } },
    spec: { restartPolicy, containers: [{ name: 'c', image: 'nginx' }] },
  }
  const selector = kind === 'Job' ? undefined : { matchLabels: { app: name } }
  const object = { apiVersion, kind, metadata: { name }, spec: { ...spec, selector, template } }
  expect(type(`kubectl create -f - <<< '${JSON.stringify(object)}'`).stderr).toBe('')
}

it('stops every kind of workload at the pod limit, and keeps the cluster working', () => {
  const replicas = 2 ** 31 - 1
  create('apps/v1', 'Deployment', { replicas: 1_000_000 })
  create('apps/v1', 'ReplicaSet', { replicas })
  create('apps/v1', 'StatefulSet', { replicas, podManagementPolicy: 'Parallel' })
  create('batch/v1', 'Job', { parallelism: 1_000_000, completions: 1_000_000 })
  lab.advance(seconds(60))
  const full = countPods()
  expect(full).toBeGreaterThanOrEqual(podsMax)
  expect(full).toBeLessThan(podsMax + 20)

  const events = type('kubectl get events --field-selector reason=FailedCreate').stdout.split('\n')
  for (const owner of ['deployment-', 'replicaset/replicaset', 'statefulset/', 'job/']) {
    expect(events.find((line) => line.includes(owner))).toContain(rejection)
  }
  const condition = '{.status.conditions[?(@.type=="ReplicaFailure")].message}'
  const { stdout } = type(`kubectl get deployment deployment -o jsonpath='${condition}'`)
  expect(stdout).toContain('is not a limit of Kubernetes')
  expect(type('kubectl run one --image=nginx').stderr).toContain(`pods "one" ${rejection}`)

  // At the pod limit, the controllers must back off instead of retrying as fast as their client
  // rate limits allow.
  lab.advance(seconds(300))
  const before = lab.sim.eventsHandled
  lab.advance(seconds(60))
  const eventsWhileFull = lab.sim.eventsHandled - before
  expect(countPods()).toBe(full)

  const systemPods = countPods('-n kube-system')
  type('kubectl delete pods -n kube-system -l "k8s-app in (kube-dns, kube-proxy)"; sleep 10')
  expect(countPods('-n kube-system')).toBe(systemPods)

  type('kubectl delete deployment,replicaset,statefulset,job --all; sleep 60')
  expect(countPods('-n default')).toBe(0)
  const idleFrom = lab.sim.eventsHandled
  lab.advance(seconds(60))
  expect(eventsWhileFull).toBeLessThan(2 * (lab.sim.eventsHandled - idleFrom))
  expect(type('kubectl run one --image=nginx').stdout).toBe('pod/one created\n')
})
