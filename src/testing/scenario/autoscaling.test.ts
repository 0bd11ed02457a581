import { expect, it } from 'vitest'
import { EVENTS, HORIZONTALPODAUTOSCALERS, NODES, PODS } from '#engine/api/resources'
import { minutes } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const c = scenario({ provider: 'cloud', masters: 1, workers: 1, workerCpu: '1', metrics: true })
c.boot()
const { type } = workstationAt(c)
const workers = () => c.list(NODES).length - 1

it('adds pods and then a machine under traffic, and removes both after it', () => {
  const { exitCode } = type(`kubectl create deployment php --image=registry.k8s.io/hpa-example &&
    kubectl set resources deployment php --requests=cpu=400m &&
    kubectl expose deployment php --port=80 &&
    kubectl autoscale deployment php --cpu=25% --max=3`)
  expect(exitCode).toBe(0)
  const running = () => c.list(PODS, 'default').filter(({ status }) => status.phase === 'Running')
  c.advance(minutes(1))
  c.perform({ type: 'startTraffic', from: 'outside', url: 'http://php', perSecond: 3 })
  c.until('three pods run', () => running().length === 3)
  expect(workers()).toBe(2)

  c.perform({ type: 'stopTraffic' })
  c.advance(minutes(1))
  const report = c.cluster.inspect({ kind: 'autoscaler', namespace: 'default', name: 'php' })
  const forecast = report?.kind === 'autoscaler' ? report.forecast : undefined
  expect(forecast?.at).toBeGreaterThan(c.now + minutes(3))
  c.advance((forecast?.at ?? 0) - c.now - minutes(0.1))
  expect(running()).toHaveLength(3)
  c.advance(minutes(1))
  expect(running()).toHaveLength(1)
  const events = c.list(EVENTS, 'default').map(({ message }) => message)
  expect(events).toContain('New size: 1; reason: All metrics below target')

  const annotation = 'cluster-autoscaler.kubernetes.io/scale-down-disabled'
  type(`kubectl annotate nodes --all ${annotation}=true`)
  c.advance(minutes(12))
  expect(workers()).toBe(2)
  type(`kubectl annotate nodes --all ${annotation}-`)
  c.advance(minutes(12))
  expect(workers()).toBe(1)
})

it("reads a custom resource's pods through the selector of its scale subresource", () => {
  c.apply(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: pools.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: pools, kind: Pool }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
      subresources:
        scale:
          specReplicasPath: .spec.size
          statusReplicasPath: .status.size
          labelSelectorPath: .spec.selector
`)
  c.advance(minutes(0.1))
  type(`kubectl delete hpa php && kubectl create -f - <<EOF
{ "apiVersion": "example.com/v1", "kind": "Pool", "metadata": { "name": "p" }, "spec": { "size": 1 } }
EOF`)
  const metric = "{ name: memory, target: { type: AverageValue, averageValue: '1' } }"
  c.apply(`
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: pool }
spec:
  scaleTargetRef: { apiVersion: example.com/v1, kind: Pool, name: p }
  maxReplicas: 3
  metrics: [{ type: Resource, resource: ${metric} }]
`)
  const reasons = () =>
    c.get(HORIZONTALPODAUTOSCALERS, 'default/pool')?.status.conditions?.map(({ reason }) => reason)
  c.advance(minutes(0.5))
  expect(reasons()).toEqual(['SucceededGetScale', 'InvalidSelector'])
  type(`kubectl patch pool p --type=merge -p '{"spec": {"selector": "app=php"}}'`)
  c.advance(minutes(0.25))
  expect(reasons()).toEqual(['SucceededRescale', 'ValidMetricFound', 'TooManyReplicas'])
  expect(type('kubectl get pool p -o jsonpath={.spec.size}').stdout).toBe('3')
})
