// A check that can't fail is worth nothing, so each must reject a false cause. The swarm of mutants
// shows that they accept the true ones.
import { beforeAll, expect, it } from 'vitest'
import type { Cause } from '#engine/lab/diagnosis/causes'
import { minutes } from '#engine/sim/time'
import { webDeployment } from '../../scenario/manifest'
import { scenario } from '../../scenario/scenario'
import { checkCause } from './cause-checks'
import { Evidence } from './evidence'
import { Witness } from './witness'

const c = scenario({ masters: 1, workers: 1, storage: true }, { freezes: false })
let evidence: Evidence

beforeAll(() => {
  c.boot()
  const witness = new Witness(c.cluster)
  c.apply(`${webDeployment('web', 1)}---
apiVersion: v1
kind: Pod
metadata: { name: job }
spec:
  restartPolicy: Never
  containers:
    - { name: job, image: 'nginx:1.27', command: [sh, -c, 'echo no disk; exit 3'] }
---
apiVersion: v1
kind: Pod
metadata: { name: shy }
spec:
  containers:
    - { name: shy, image: 'nginx:1.27', readinessProbe: { httpGet: { path: /up, port: 80 } } }`)
  c.advance(minutes(1))
  evidence = new Evidence(witness, 0, c.now)
})

function holds(cause: Cause): boolean {
  const object = { kind: 'Service', namespace: 'default', name: 'web' }
  const entry = { id: 'service/web', type: 'service', state: 'stuck', object, cause } as const
  return checkCause({ entry }, evidence)
}

const exit = { type: 'commandEnds', container: 'job', exitCode: 3, logLine: 'no disk' } as const
const probe = { type: 'probeFails', container: 'shy', probe: 'readiness' } as const
const port = { type: 'missingPart', owner: 'Service web', noun: 'port', value: '81' } as const
const closed = { type: 'notListening', pod: 'shy', port: '81', others: ['80'] } as const
const call = { type: 'callFails', caller: 'web', target: 'db' } as const

it.each<readonly [Cause, object]>([
  [exit, { exitCode: 1 }],
  [exit, { logLine: 'no memory' }],
  [exit, { container: 'web' }],
  [{ ...probe, detail: ', which gets the status 404 for /up' }, { detail: 'status 500 for /up' }],
  [{ ...probe, detail: '' }, { probe: 'liveness' }],
  [{ ...port, others: ['80'] }, { value: '80' }],
  [{ ...port, others: ['80'] }, { others: ['8080'] }],
  [closed, { port: '80' }],
  [closed, { others: ['443'] }],
  [{ type: 'missingObject', kind: 'Service', name: 'db' }, { name: 'web' }],
  [{ ...call, reason: "Service db doesn't exist." }, { reason: "Service web doesn't exist." }],
])('accepts %j, but not with %j', (cause, change) => {
  expect([holds(cause), holds({ ...cause, ...change })]).toEqual([true, false])
})

const container = 'web'

it.each<Cause>([
  { type: 'image', image: 'nginx:1.27', problem: 'absent' },
  { type: 'noProgram', image: 'nginx:1.27', program: 'sh' },
  { type: 'runsAsRoot', container, user: '' },
  { type: 'outOfMemory', container: 'job', limit: undefined },
  { type: 'crashes', container, exitCode: 3, isRepeated: true },
  { type: 'crashesBecause', container: 'job', reason: '/etc/app.conf is missing', fix: '' },
  { type: 'endsAfterCall', container: 'job', exitCode: 1, target: 'db', reason: '' },
  { type: 'initializing', container: 'shy' },
  { type: 'dataOffVolume', workload: 'web', path: '/data', volume: 'data', hidden: undefined },
  { type: 'hiddenPage', volume: 'pages', page: '/usr/share/nginx/html/index.html' },
  { type: 'unmountedVolume', workload: 'web', volume: 'pages' },
  { type: 'pagesElsewhere', server: 'nginx', root: '/srv', volume: 'pages', path: '/pages' },
  { type: 'noMatch', selector: 'app=web' },
  { type: 'noEndpoints' },
  { type: 'guessedPort', service: 'web', targetPort: 81, containerPort: 80 },
  { type: 'noIngressClass', hasDefault: false },
  { type: 'tooLittle', resource: 'CPU', requested: '9', free: '1 CPU' },
  { type: 'quotaDemands', name: 'team', resource: 'limits.cpu' },
  { type: 'sliceUnlabeled', slice: 'web', label: 'kubernetes.io/service-name=web' },
  { type: 'noPodNames', field: 'serviceName', name: 'web' },
  { type: 'scaledToZero', workload: 'Deployment web' },
  { type: 'policyBlocks', policy: 'deny', caller: 'shy', target: 'web' },
  { type: 'policyDropped', policy: 'deny', caller: 'shy', target: 'web' },
  { type: 'loginRefused', container, host: 'db', message: '', withNewline: undefined },
  { type: 'noDatabase', container, host: 'web' },
  { type: 'missingHost', workload: 'shy', host: 'web' },
  { type: 'held', name: 'web', finalizer: 'example.com/keep' },
  { type: 'claimInUse', claim: 'data', pods: ['shy'], reclaimPolicy: undefined },
  { type: 'nameTaken', pod: 'shy' },
  { type: 'oldPodBlocks', pod: 'shy' },
  { type: 'jobFailed', message: 'Job has reached the specified backoff limit' },
  { type: 'noEligibleNode' },
  { type: 'daemonTainted', machines: ['worker-1'], taint: 'gpu:NoSchedule' },
  { type: 'tainted', machines: ['worker-1'], taint: 'gpu:NoSchedule' },
  { type: 'noNodeLabel', label: 'kubernetes.io/os=linux' },
  { type: 'unschedulable', reasons: 'no node has room' },
  { type: 'storage', brief: '', sentence: "StorageClass standard doesn't exist." },
  { type: 'noMetrics', brief: '', reason: '' },
  { type: 'unknownTarget', field: 'kind', meant: 'kind: Deployment' },
])('rejects a false $type', (cause) => {
  expect(holds(cause)).toBe(false)
})
