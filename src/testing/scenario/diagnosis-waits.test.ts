// Waits that would last for ever, and the objects that are in each other's way.
import { describe, expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario(specFromFlags({ masters: '1', workers: '2' }), { freezes: false })
c.boot()
const { run } = typistAt(c)
const apply = (...manifests: string[]) =>
  run(`kubectl apply -f - <<'END'\n${manifests.join('\n---\n')}\nEND`)
const line = (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now)
const setFinalizers = (target: string, list: string) =>
  run(`kubectl patch ${target} --type merge -p '{"metadata":{"finalizers":${list}}}'`)
const hold = (target: string) => setFinalizers(target, '["example.com/keep"]')

const workload = (kind: string, name: string, { spec = '', pod = '', container = '' } = {}) =>
  `{ apiVersion: apps/v1, kind: ${kind}, metadata: { name: ${name} }, spec: {
    selector: { matchLabels: { app: ${name} } },
    template: { metadata: { labels: { app: ${name} } },
      spec: { containers: [{ name: main, image: "nginx:1.27", ${container} }], ${pod} } }, ${spec} } }`
const claim = (name: string, rest = '') =>
  `{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: ${name} },
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } }, ${rest} } }`

describe('a StatefulSet', () => {
  it('names the pod that has its name, and waits out the back-off when that is gone', () => {
    apply(workload('StatefulSet', 'db', { spec: 'replicas: 2' }))
    run('sleep 20; kubectl label pod db-1 app=debug --overwrite; sleep 200')
    expect(line('statefulset/db')).toMatch(/stuck .*create db-1.*\[pod\/db-1 metadata.labels\]/)
    run('kubectl delete pod db-1')
    for (let round = 0; round < 10; round++) {
      expect(line('statefulset/db')).not.toContain('stuck')
      run('sleep 20')
    }
    expect(line('statefulset/db')).toMatch(/ok\n/)
  })

  it('names the finalizer of a deleted pod', () => {
    hold('pod db-1')
    run('kubectl delete pod db-1 --wait=false; sleep 30')
    expect(line('statefulset/db')).toMatch(/stuck .*example.com\/keep keeps db-1/)
  })

  it('names the pod that holds up its foreground deletion', () => {
    run('kubectl delete sts db --cascade=foreground --wait=false; sleep 30')
    expect(line('statefulset/db')).toMatch(/stuck .*until db-1 is gone.*example.com\/keep/)
    setFinalizers('pod db-1', 'null')
  })
})

describe('a finalizer', () => {
  it('makes each kind of deleted object stuck', () => {
    apply(workload('Deployment', 'web'))
    run('kubectl expose deploy web --port 80; kubectl create job once --image busybox -- true')
    run('sleep 20')
    for (const id of ['deployment/web', 'job/once', 'service/web']) {
      expect(line(id)).not.toContain('stuck')
      hold(id)
      run(`kubectl delete ${id} --wait=false; sleep 20`)
      expect(line(id)).toMatch(/stuck .*example.com\/keep.*metadata.finalizers\]/)
    }
    for (const id of ['deployment/web', 'job/once', 'service/web']) setFinalizers(id, 'null')
  })
})

it('names the label that an EndpointSlice has lost', () => {
  apply(workload('Deployment', 'site'))
  run('kubectl expose deploy site --port 80; sleep 15')
  const label = 'kubernetes.io/service-name'
  run(`SLICE=$(kubectl get endpointslice -l ${label}=site -o name)`)
  run(`kubectl label $SLICE ${label}-; sleep 10`)
  expect(line('service/site')).toMatch(/stuck .*lacks the label .*service-name=site/)
  run(`kubectl label $SLICE ${label}=site; sleep 3`)
  expect(line('service/site')).toMatch(/ok\n/)
  run('kubectl delete deploy,service site')
})

describe('a wait without a known obstacle', () => {
  it('ends as stuck, with the latest warning', () => {
    run(
      'kubectl create namespace few; kubectl -n few create quota q --hard count/replicasets.apps=0',
    )
    run('sleep 5; kubectl -n few create deploy web --image nginx:1.27; sleep 30')
    expect(line('deployment/few/web')).toContain('waiting')
    run('sleep 60')
    expect(line('deployment/few/web')).toMatch(/stuck .*cause isn't known.*exceeded quota/)
    run('kubectl -n few delete quota q')
    for (let round = 0; round < 6; round++) {
      expect(line('deployment/few/web')).not.toContain('stuck')
      run('sleep 20')
    }
    run('kubectl delete namespace few')
  })
})

describe('a DaemonSet', () => {
  it.each([
    [
      'nodeSelector: { node-role.kubernetes.io/control-plane: "" }',
      /control-plane:NoSchedule.*master-1/,
    ],
    ['nodeSelector: { disk: ssd }', /matches its nodeSelector.*spec.nodeSelector\]/],
    ['nodeSelector: { kubernetes.io/os: linux }, nodeName: nowhere', /spec.nodeName\]/],
  ])('explains why it has no pods with %s', (pod, text) => {
    apply(workload('DaemonSet', 'agent', { pod }))
    run('sleep 3')
    expect(line('daemonset/agent')).toMatch(text)
    run('kubectl delete ds agent')
  })

  it('names a taint once the pod on that node is gone', () => {
    apply(workload('DaemonSet', 'agent'))
    run('sleep 15; kubectl taint node worker-1 team=a:NoSchedule; sleep 3')
    expect(line('daemonset/agent')).toMatch(/ok\n/)
    run('kubectl delete pod -l app=agent --field-selector spec.nodeName=worker-1')
    expect(line('daemonset/agent')).toMatch(/ok .*taint team=a:NoSchedule.*no pod on worker-1/)
    run('kubectl taint node worker-1 team-; kubectl delete ds agent')
  })
})

describe('a rollout', () => {
  const term =
    '{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: shop } } }'
  const required = `requiredDuringSchedulingIgnoredDuringExecution: [${term}]`
  const requests = (cpu: string) => `resources: { requests: { cpu: ${cpu} } }`
  const spec = 'replicas: 2'

  it.each([
    ['anti-affinity', { pod: `affinity: { podAntiAffinity: { ${required} } }` }],
    ['host port', { container: 'ports: [{ containerPort: 80, hostPort: 8080 }]' }],
    ['on their nodes', { container: requests('2100m') }],
    ['ResourceQuota', {}],
  ])('blames the strategy for old pods in the way: %s', (text, parts) => {
    if (text === 'ResourceQuota') run('kubectl create quota q --hard pods=2; sleep 5')
    apply(workload('Deployment', 'shop', { spec, ...parts }))
    run('sleep 15; kubectl set env deploy/shop A=1; sleep 15')
    expect(line('deployment/shop')).toMatch(new RegExp(`stuck .*${text}.*maxUnavailable\\]`))
    run(
      `kubectl patch deploy shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`,
    )
    run('sleep 40')
    // After a quota's refusals, the ReplicaSet can be in a back-off of minutes.
    expect(line('deployment/shop')).toMatch(/ok\n|waiting .*tries again to create/)
    run('kubectl delete deploy,quota --all; sleep 5')
  })

  it("blames the request if a new pod wouldn't fit in an old one's place", () => {
    apply(workload('Deployment', 'shop', { spec, container: requests('2100m') }))
    run('sleep 15; kubectl set resources deploy/shop --requests cpu=64; sleep 15')
    expect(line('deployment/shop')).toMatch(/stuck .*requests.cpu\]/)
    run('kubectl delete deploy shop')
  })
})

describe('a claim', () => {
  const volume = `{ apiVersion: v1, kind: PersistentVolume, metadata: { name: disk },
    spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], storageClassName: manual,
      hostPath: { path: /srv/disk } } }`

  it('names the claim that has taken its volume', () => {
    apply(volume, claim('first', 'storageClassName: manual'))
    run('sleep 20')
    apply(claim('second', 'storageClassName: manual'), claim('data'))
    run('sleep 20')
    expect(line('persistentvolumeclaim/second')).toMatch(/stuck .*disk fits.*first has taken it/)
  })

  it.each([
    ['data', 'sleep, "999"', 'Its data is deleted too'],
    ['first', '"true"', 'The volume keeps its data'],
  ])('names the pod that holds %s, which runs %s', (name, args, text) => {
    apply(`{ apiVersion: v1, kind: Pod, metadata: { name: of-${name} }, spec: { restartPolicy: Never,
      volumes: [{ name: v, persistentVolumeClaim: { claimName: ${name} } }],
      containers: [{ name: main, image: busybox, args: [${args}] }] } }`)
    run(`sleep 30; kubectl delete pvc ${name} --wait=false; sleep 3`)
    expect(line(`persistentvolumeclaim/${name}`)).toMatch(
      new RegExp(`stuck .*of-${name} .*${text}`),
    )
  })
})
