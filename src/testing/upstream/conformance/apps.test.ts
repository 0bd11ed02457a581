import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Job } from '#engine/api/generated/batch-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { DEPLOYMENTS, JOBS, PODS, REPLICASETS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { agnhost, busybox, Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

const podsOf = (label = '') =>
  s.c
    .view(PODS)
    .all.filter(({ metadata }) => metadata.namespace === s.namespace)
    .filter(({ metadata }) => label === '' || Object.values(metadata.labels ?? {}).includes(label))

const jobs = () => `/apis/batch/v1/namespaces/${s.namespace}/jobs`

describe('[sig-apps] Job', () => {
  const job = () => s.c.view(JOBS).get(`${s.namespace}/it`) as Job
  const condition = (type: string) =>
    job()?.status?.conditions?.find(
      (jobCondition) => jobCondition.type === type && jobCondition.status === 'True',
    )

  const create = (script: string, spec: object, restartPolicy = 'Never') => {
    const command = ['/bin/sh', '-c', script]
    const volumeMounts = [{ name: 'data', mountPath: '/data' }]
    const volumes = [{ name: 'data', emptyDir: {} }]
    const containers = [{ name: 'c', image: busybox, command, volumeMounts }]
    const template = { spec: { restartPolicy, volumes, containers } }
    const indexed = { parallelism: 2, completions: 5, completionMode: 'Indexed' }
    const body = { metadata: { name: 'it' }, spec: { ...indexed, template, ...spec } }
    expect(s.send({ method: 'POST', path: jobs(), body }).status).toBe(201)
  }
  const waitForCondition = (type: string) => {
    s.until(`the Job is ${type}`, () => condition(type) !== undefined, minutes(10))
    return job().status
  }
  const failOdd = 'exit $(expr $JOB_COMPLETION_INDEX % 2)'

  it('with successPolicy should succeeded when all indexes succeeded [Conformance]', () => {
    create('exit 0', { completions: 2, successPolicy: { rules: [{ succeededCount: 2 }] } })
    expect(waitForCondition('Complete')).toMatchObject({ succeeded: 2, ready: 0, terminating: 0 })
    expect(condition('SuccessCriteriaMet')?.reason).toBe('SuccessPolicy')
    expect(condition('Complete')?.reason).toBe('SuccessPolicy')
  })

  it.each([
    [
      'with successPolicy succeededIndexes rule should succeeded even when some indexes remain pending [Conformance]',
      { succeededIndexes: '0' },
    ],
    [
      'with successPolicy succeededCount rule should succeeded even when some indexes remain pending [Conformance]',
      { succeededCount: 1 },
    ],
  ])('%s', (_, rule) => {
    create(failOdd, { successPolicy: { rules: [rule] }, backoffLimit: 2 ** 31 - 1 })
    expect(waitForCondition('Complete')).toMatchObject({
      completedIndexes: '0',
      ready: 0,
      terminating: 0,
    })
    expect(condition('SuccessCriteriaMet')?.reason).toBe('SuccessPolicy')
  })

  it('should execute all indexes despite some failing when using backoffLimitPerIndex [Conformance]', () => {
    create(failOdd, { completions: 4, backoffLimitPerIndex: 1 })
    const status = waitForCondition('Failed')
    expect(status).toMatchObject({ completedIndexes: '0,2', failedIndexes: '1,3' })
    expect(status).toMatchObject({ succeeded: 2, failed: 4 })
  })

  it('should terminate job execution when the number of failed indexes exceeds maxFailedIndexes [Conformance]', () => {
    create('exit 1', { completions: 10, backoffLimitPerIndex: 0, maxFailedIndexes: 4 })
    expect(waitForCondition('Failed').completedIndexes ?? '').toBe('')
    expect(condition('Failed')?.reason).toBe('MaxFailedIndexesExceeded')
  })

  it('should mark indexes as failed when the FailIndex action is matched in podFailurePolicy [Conformance]', () => {
    const onExitCodes = { operator: 'In', values: [42] }
    const podFailurePolicy = { rules: [{ action: 'FailIndex', onExitCodes }] }
    const script = 'if [ $JOB_COMPLETION_INDEX -eq 0 ]; then exit 42; fi; exit 0'
    create(script, { completions: 2, backoffLimitPerIndex: 1, podFailurePolicy })
    expect(waitForCondition('Failed')).toMatchObject({
      failedIndexes: '0',
      completedIndexes: '1',
      failed: 1,
    })
  })

  it('should allow to use a pod failure policy to ignore failure matching on DisruptionTarget condition [Conformance]', () => {
    const onPodConditions = [{ type: 'DisruptionTarget', status: 'True' }]
    const podFailurePolicy = { rules: [{ action: 'Ignore', onPodConditions }] }
    const more = { parallelism: 1, completions: 1, completionMode: 'NonIndexed', backoffLimit: 0 }
    create('sleep 30', { ...more, podFailurePolicy })
    s.until('the pod is ready', () => podsOf().some(isReady))
    const name = podsOf()[0]?.metadata.name ?? ''
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } }
    s.send({ method: 'POST', path: s.path('pods', `${name}/eviction`), body })
    expect(waitForCondition('Complete').failed ?? 0).toBe(0)
  })

  it('should run a job to completion when tasks sometimes fail and are locally restarted [Conformance]', () => {
    const script = 'if [[ -r /data/foo ]] ; then exit 0 ; else touch /data/foo ; exit 1 ; fi'
    create(script, { completions: 4, completionMode: 'NonIndexed' }, 'OnFailure')
    expect(waitForCondition('Complete').succeeded).toBe(4)
  })

  it('should adopt matching orphans and release non-matching pods [Conformance]', () => {
    create('sleep 10000', { completions: 2, completionMode: 'NonIndexed' })
    s.until('two pods are ready', () => podsOf().filter(isReady).length === 2)
    const name = podsOf()[0]?.metadata.name ?? ''
    const owner = () => s.pod(name).metadata.ownerReferences?.[0]?.uid
    s.patch('pods', name, { metadata: { ownerReferences: null } })
    s.until('the pod is adopted', () => owner() === job().metadata.uid)
    s.patch('pods', name, { metadata: { labels: null } })
    s.until('the pod is released', () => owner() === undefined)
  })
})

describe('[sig-apps] Deployment', () => {
  const deployments = () => `/apis/apps/v1/namespaces/${s.namespace}/deployments`
  const deployment = () => s.c.view(DEPLOYMENTS).get(`${s.namespace}/it`) as Deployment
  const create = (replicas: number, strategy: object, image = agnhost) => {
    const labels = { name: 'it' }
    const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image }] } }
    const spec = { replicas, selector: { matchLabels: labels }, template, strategy }
    const { status } = s.send({
      method: 'POST',
      path: deployments(),
      body: { metadata: { name: 'it' }, spec },
    })
    expect(status).toBe(201)
  }
  const patchSpec = (spec: object) => {
    const contentType = 'application/strategic-merge-patch+json'
    const path = `${deployments()}/it`
    expect(s.send({ method: 'PATCH', path, contentType, body: { spec } }).status).toBe(200)
  }

  it('deployment should support proportional scaling [Conformance]', () => {
    create(10, { type: 'RollingUpdate', rollingUpdate: { maxSurge: 3, maxUnavailable: 2 } })
    s.until('ten replicas are available', () => deployment()?.status?.availableReplicas === 10)
    patchSpec({ template: { spec: { containers: [{ name: 'c', image: 'webserver:404' }] } } })
    const sets = () =>
      s.c
        .view(REPLICASETS)
        .all.filter(({ metadata }) => metadata.namespace === s.namespace)
        .map(({ spec }) => spec.replicas)
        .sort()
    s.until('the rollout is stuck', () => sets().join() === '5,8')
    s.c.advance(minutes(1))
    expect(sets()).toEqual([5, 8])
    patchSpec({ replicas: 30 })
    s.until('both ReplicaSets are scaled', () => sets().join() === '13,20')
  })

  it('RollingUpdateDeployment should delete old pods and create new ones [Conformance]', () => {
    const labels = { name: 'it' }
    const path = `/apis/apps/v1/namespaces/${s.namespace}/replicasets`
    const image = 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4'
    const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image }] } }
    const annotations = { 'deployment.kubernetes.io/revision': '3546343826724305832' }
    const body = {
      metadata: { name: 'old', annotations, labels },
      spec: { replicas: 1, selector: { matchLabels: labels }, template },
    }
    expect(s.send({ method: 'POST', path, body }).status).toBe(201)
    s.until('the old pod is ready', () => podsOf('it').some(isReady))
    create(1, {})
    const revision = () => deployment()?.metadata.annotations?.['deployment.kubernetes.io/revision']
    s.until('the Deployment has a new revision', () => revision() === '3546343826724305833')
    s.until('the old pod is deleted', () => podsOf('it').length === 1)
  })
})

it.each([
  ['ReplicationController', '/api/v1', 'replicationcontrollers'],
  ['ReplicaSet', '/apis/apps/v1', 'replicasets'],
])(
  '[sig-apps] %s should serve a basic image on each replica with a public image [Conformance]',
  (kind, root, resource) => {
    const labels = { name: 'it' }
    const container = { name: 'c', image: agnhost, args: ['serve-hostname'] }
    const containers = [{ ...container, ports: [{ containerPort: 9376 }] }]
    const selector = kind === 'ReplicaSet' ? { matchLabels: labels } : labels
    const template = { metadata: { labels }, spec: { containers } }
    const path = `${root}/namespaces/${s.namespace}/${resource}`
    const body = { metadata: { name: 'it' }, spec: { replicas: 2, selector, template } }
    expect(s.send({ method: 'POST', path, body }).status).toBe(201)
    s.until('two pods are ready', () => podsOf('it').filter(isReady).length === 2)
    for (const { metadata } of podsOf('it'))
      expect(s.get(s.path('pods', `${metadata.name}/proxy/`)).body).toBe(metadata.name)
  },
)

describe('[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic]', () => {
  const page = '/usr/local/apache2/htdocs/index.html'
  const sets = () => `/apis/apps/v1/namespaces/${s.namespace}/statefulsets`
  const create = (replicas: number, more: object = {}) => {
    const labels = { foo: 'bar' }
    s.apply('Service', 'test', {
      spec: { clusterIP: 'None', selector: labels, ports: [{ port: 80 }] },
    })
    const readinessProbe = { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1 }
    const image = 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4'
    const containers = [
      { name: 'webserver', image, readinessProbe: { ...readinessProbe, failureThreshold: 1 } },
    ]
    const template = { metadata: { labels }, spec: { containers } }
    const selector = { matchLabels: labels }
    const spec = { replicas, serviceName: 'test', selector, template, ...more }
    expect(
      s.send({ method: 'POST', path: sets(), body: { metadata: { name: 'ss' }, spec } }).status,
    ).toBe(201)
  }
  const scale = (replicas: number) => {
    const contentType = 'application/merge-patch+json'
    s.send({ method: 'PATCH', path: `${sets()}/ss`, contentType, body: { spec: { replicas } } })
  }
  const readyCount = () => podsOf('bar').filter(isReady).length
  const breakProbe = (name: string) =>
    expect(s.exec(name, `mv -v ${page} /tmp/ || true`).stdout).toContain('->')
  const restoreProbe = (name: string) => s.exec(name, `mv -v /tmp/index.html ${page} || true`)

  it('Scaling should happen in predictable order and halt if any stateful pod is unhealthy [Slow] [Conformance]', () => {
    create(1)
    s.until('one pod is ready', () => readyCount() === 1)
    breakProbe('ss-0')
    s.until('no pod is ready', () => readyCount() === 0)
    scale(3)
    s.c.advance(seconds(20))
    expect(podsOf('bar')).toHaveLength(1)
    restoreProbe('ss-0')
    s.until('three pods are ready', () => readyCount() === 3)
    const names = ['ss-0', 'ss-1', 'ss-2']
    names.forEach(breakProbe)
    s.until('no pod is ready', () => readyCount() === 0)
    scale(0)
    s.c.advance(seconds(20))
    expect(podsOf('bar')).toHaveLength(3)
    names.forEach(restoreProbe)
    s.until('all pods are deleted', () => podsOf('bar').length === 0)
  })

  it('Burst scaling should run to completion even with unhealthy pods [Slow] [Conformance]', () => {
    create(1, { podManagementPolicy: 'Parallel' })
    s.until('one pod is ready', () => readyCount() === 1)
    breakProbe('ss-0')
    scale(3)
    s.until('three pods exist', () => podsOf('bar').length === 3)
    s.until('two pods are ready', () => readyCount() === 2)
    scale(0)
    s.until('all pods are deleted', () => podsOf('bar').length === 0)
  })

  it('should perform rolling updates and roll backs of template modifications [Conformance]', () => {
    create(3)
    s.until('three pods are ready', () => readyCount() === 3)
    breakProbe('ss-1')
    s.until('two pods are ready', () => readyCount() === 2)
    const contentType = 'application/strategic-merge-patch+json'
    const image = 'registry.k8s.io/e2e-test-images/httpd:2.4.39-4'
    const template = { spec: { containers: [{ name: 'webserver', image }] } }
    s.send({ method: 'PATCH', path: `${sets()}/ss`, contentType, body: { spec: { template } } })
    restoreProbe('ss-1')
    s.until(
      'all pods are updated',
      () =>
        podsOf('bar')
          .filter(({ spec }) => spec.containers[0]?.image === image)
          .filter(isReady).length === 3,
    )
  })
})
