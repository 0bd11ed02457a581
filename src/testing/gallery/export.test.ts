// Exports of objects that the gallery doesn't have: those of kubectl's generators and later edits.
import { beforeAll, describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { exportNotes } from '#engine/import-export/export/export-notes'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { exportOf } from './exported'
import { Learner } from './learner'

const limits = `{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"limits"},"spec":{"limits":[{"type":"Container","default":{"memory":"64Mi"}}]}}`
const claim = `{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`
const mount = `{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data"}},{"name":"scratch","emptyDir":{}}]}}`

const lines = [
  'kubectl create deployment web --image=nginx:1.26',
  'kubectl scale deployment web --replicas=2',
  'kubectl set image deployment/web nginx=nginx:1.27',
  'kubectl rollout restart deployment web',
  'kubectl expose deployment web --port=80',
  `kubectl patch service web -p '{"spec":{"type":"NodePort"}}'`,
  `kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":8080}]'`,
  'kubectl create service nodeport chosen --tcp=80 --node-port=30080',
  'kubectl create service nodeport patched --tcp=80',
  `kubectl patch service patched -p '{"spec":{"ports":[{"port":80,"nodePort":30081}]}}'`,
  'kubectl create service clusterip fixed --tcp=80 --clusterip=10.96.0.77',
  'kubectl create job once --image=busybox:1.37 -- true',
  `echo '${claim}' | kubectl create -f -`,
  `echo '${limits}' | kubectl create -f -`,
  `kubectl run bare --image=nginx:1.27 --overrides='${mount}'`,
  `kubectl run pinned --image=kubarium/app:1 --overrides='{"spec":{"nodeName":"worker-1"}}'`,
  'kubectl create configmap mine -n kube-system --from-literal=a=b',
  'kubectl create secret generic token --from-literal=a=b',
  'kubectl create secret generic sh.helm.release.v1.web.v1 --type=helm.sh/release.v1',
  'kubectl create ingress web --class=nginx --rule=/=web:80',
  'kubectl create configmap gone && kubectl delete configmap gone',
  'kubectl label node worker-1 disk=ssd',
  'minikube addons enable metrics-server',
  'kubectl create namespace late',
]

describe('an export', () => {
  let learner: Learner
  let manifests: readonly KubeObject[]
  const specOf = (kind: string, name: string) =>
    (
      manifests.find((each) => each.kind === kind && each.metadata.name === name) as {
        spec?: object
      }
    ).spec

  beforeAll(() => {
    learner = new Learner({ storage: true })
    const workstation = workstationAt(learner.scenario)
    for (const line of lines) expect(workstation.type(line), line).toMatchObject({ exitCode: 0 })
    learner.wait(seconds(15))
    manifests = exportOf(learner)
  })

  it("has only the user's objects, each after those that it needs", () => {
    expect(manifests.map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual([
      'Namespace late',
      'LimitRange limits',
      'Secret token',
      'ConfigMap mine',
      'PersistentVolumeClaim data',
      ...['web', 'chosen', 'patched', 'fixed'].map((name) => `Service ${name}`),
      'Pod bare',
      'Pod pinned',
      'Deployment web',
      'Job once',
      'Ingress web',
    ])
    expect(manifests[0]).toEqual({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: 'late' },
    })
  })

  it('has the current state of a workload, without defaults or generated fields', () => {
    const labels = { app: 'web' }
    expect(manifests.find(({ kind }) => kind === 'Deployment')).toEqual({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'default', labels },
      spec: {
        replicas: 2,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: { containers: [{ name: 'nginx', image: 'nginx:1.27' }] },
        },
      },
    })
    const containers = [{ name: 'once', image: 'busybox:1.37', command: ['true'] }]
    expect(specOf('Job', 'once')).toEqual({
      template: { spec: { containers, restartPolicy: 'Never' } },
    })
  })

  it('keeps only the addresses and node ports that the user chose', () => {
    expect(specOf('Service', 'web')).toEqual({
      type: 'NodePort',
      selector: { app: 'web' },
      ports: [{ port: 8080, targetPort: 80 }],
    })
    expect(specOf('Service', 'chosen')).toMatchObject({ ports: [{ nodePort: 30080 }] })
    expect(specOf('Service', 'patched')).toMatchObject({ ports: [{ nodePort: 30081 }] })
    expect(specOf('Service', 'fixed')).toMatchObject({ clusterIP: '10.96.0.77' })
  })

  it('omits what admission, the scheduler and the binder added', () => {
    expect(learner.pod('bare')?.status?.phase).toBe('Running')
    expect(specOf('Pod', 'bare')).toEqual({
      ...JSON.parse(mount).spec,
      containers: [{ name: 'bare', image: 'nginx:1.27' }],
    })
    expect(specOf('Pod', 'pinned')).toMatchObject({ nodeName: 'worker-1' })
    expect(specOf('PersistentVolumeClaim', 'data')).toEqual(JSON.parse(claim).spec)
  })

  it('notes what is specific to the simulator', () => {
    const notes = exportNotes(manifests, learner.scenario.cluster.actions.userObjects())
    expect(notes.map(({ subjects }) => subjects)).toEqual([
      ['default/token'],
      ['kubarium/app:1'],
      ['nginx'],
      ['worker-1'],
      ['10.96.0.77'],
      ['Node worker-1'],
    ])
  })
})
