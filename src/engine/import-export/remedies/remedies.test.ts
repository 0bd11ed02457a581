import { describe, expect, it } from 'vitest'
import { appStateOf, fixAll } from '../../../testing/fixtures/fix-all'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { isReady } from '../../api/machinery/conditions'
import {
  DEPLOYMENTS,
  GATEWAYS,
  INGRESSES,
  PERSISTENTVOLUMES,
  PODS,
  SERVICES,
} from '../../api/resources'
import { defaultSpec } from '../../lab/spec/spec'
import { seconds } from '../../sim/time'
import { findObstacles } from './find-obstacles'

const deployment = (name: string, pod: string, replicas = 1) => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: shop}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {${pod}}`
const object = (apiVersion: string, kind: string, metadata: string, rest: string) =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {${metadata}}, ${rest}}`
const claim = (name: string, spec = '', mode = 'ReadWriteOnce') =>
  object(
    'v1',
    'PersistentVolumeClaim',
    `name: ${name}, namespace: shop`,
    `spec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}, ${spec}}`,
  )
const volume = (name: string, spec: string) =>
  object(
    'v1',
    'PersistentVolume',
    `name: ${name}`,
    `spec: {storageClassName: ${name}, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, ${spec}}`,
  )
const using = (name: string, container = 'image: "nginx:1.27"', path = '/data') =>
  `containers: [{name: c, ${container}, volumeMounts: [{name: v, mountPath: ${path}}]}], volumes: [{name: v, persistentVolumeClaim: {claimName: ${name}}}]`
const ingress = (name: string, metadata: string, spec: string) =>
  object(
    'networking.k8s.io/v1',
    'Ingress',
    `name: ${name}, namespace: shop, ${metadata}`,
    `spec: {rules: [{host: ${name}.test, http: {paths: [{path: "/*", pathType: ImplementationSpecific, backend: {service: {name: web, port: {number: 80}}}}]}}], ${spec}}`,
  )
const nginx = 'containers: [{name: c, image: "nginx:1.27"}]'
const spread =
  'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: uploads}}}]'

const foreignApp = [
  deployment(
    'web',
    'serviceAccountName: aws, containers: [{name: c, image: "notes-web:1.0", ports: [{containerPort: 80}]}]',
  ),
  deployment('cached', 'containers: [{name: c, image: "redis:7", imagePullPolicy: Never}]'),
  object(
    'v1',
    'Service',
    'name: web, namespace: shop',
    'spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}',
  ),
  ingress('by-field', '', 'ingressClassName: alb'),
  ingress('by-annotation', 'annotations: {kubernetes.io/ingress.class: gce}', ''),
  object(
    'gateway.networking.k8s.io/v1',
    'Gateway',
    'name: mesh, namespace: shop',
    'spec: {gatewayClassName: istio, listeners: [{name: http, port: 80, protocol: HTTP}]}',
  ),
  claim('db', 'storageClassName: gp3'),
  deployment(
    'db',
    using(
      'db',
      'image: "postgres:16", envFrom: [{secretRef: {name: db}}]',
      '/var/lib/postgresql/data',
    ),
  ),
  claim('media', '', 'ReadWriteMany'),
  deployment('media', using('media'), 2),
  claim('notes', 'storageClassName: local-path'),
  deployment('notes', using('notes')),
  claim('uploads'),
  deployment('uploads', `${spread}, ${using('uploads')}`),
  volume('ebs', 'awsElasticBlockStore: {volumeID: vol-1}'),
  claim('ebs', 'storageClassName: ebs'),
  deployment('ebs', using('ebs')),
  volume(
    'k3d',
    'local: {path: /tmp/kube}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [k3d-agent-0]}]}]}}',
  ),
  claim('k3d', 'storageClassName: k3d'),
  deployment('k3d', using('k3d')),
  deployment(
    'piped',
    using(
      'absent',
      'image: "$REGISTRY/piped:$TAG", env: [{name: A, valueFrom: {secretKeyRef: {name: empty, key: token}}}]',
    ),
  ),
  object('v1', 'Secret', 'name: empty, namespace: shop', 'data: {}'),
  deployment(
    'latest',
    using(
      'media',
      'image: postgres, env: [{name: POSTGRES_PASSWORD, value: a}]',
      '/var/lib/postgresql/data',
    ),
  ),
  deployment(
    'vault',
    `${nginx.replace('}]', ', volumeMounts: [{name: v, mountPath: /v}]}]')}, volumes: [{name: v, csi: {driver: secrets-store.csi.k8s.io}}]`,
  ),
  deployment('front', `nodeSelector: {tier: front}, ${nginx}`),
  deployment('back', `nodeSelector: {tier: back}, ${nginx}`),
  object('cert-manager.io/v1', 'Certificate', 'name: web, namespace: shop', 'spec: {}'),
  object('extensions/v1beta1', 'Ingress', 'name: old, namespace: shop', 'spec: {}'),
].join('\n---\n')

describe('an app that was written for other clusters', () => {
  it('runs after Fix all, which leaves only what has no remedy', () => {
    const lab = scenario({ masters: 1, ingress: true, storage: true })
    lab.boot()
    lab.advance(seconds(60))
    lab.perform({ type: 'writeFile', path: 'app.yaml', text: foreignApp })
    const line = 'kubectl apply -f app.yaml'
    const errors = workstationAt(lab).type(line).stderr
    const { fixed, failures, lastApply } = fixAll(lab, { line, errors })

    expect(failures).toEqual([])
    expect(fixed.map(({ title }) => title.replace(/worker-\d/, 'WORKER')).sort()).toEqual([
      "$REGISTRY/piped:$TAG isn't the name of an image.",
      "Namespace shop doesn't exist.",
      'No controller for class alb. This cluster has nginx.',
      'No controller for class gce. This cluster has nginx.',
      'No controller for class istio. This cluster has kubarium.',
      'No machine has the image redis:7.',
      'No node has the label kubernetes.io/hostname=k3d-agent-0.',
      'No node has the label tier=back.',
      'No node has the label tier=front.',
      'No operator here provides cert-manager.io.',
      'No provider assigns addresses to load balancers.',
      'No provisioner here creates the local volume of notes.',
      'No public registry has the image notes-web:1.0.',
      'Pods on several nodes want the disk of absent.',
      "Secret db doesn't exist.",
      'Secret empty has no token.',
      "ServiceAccount aws doesn't exist.",
      "StorageClass gp3 doesn't exist.",
      "StorageClass local-path doesn't exist.",
      "The claim absent doesn't exist.",
      'The disk of db has the directory lost+found.',
      "The disks here don't offer ReadWriteMany.",
      'The image postgres is now version 18.',
      'The volume v of vault needs secrets-store.csi.k8s.io.',
      'Volume ebs needs awsElasticBlockStore.',
      'WORKER has no directory /tmp/kube.',
    ])
    const pods = lab.list(PODS, 'shop').filter(({ metadata }) => !metadata.deletionTimestamp)
    expect(pods.filter((pod) => !isReady(pod)).map(({ metadata }) => metadata.name)).toEqual([])
    expect(pods).toHaveLength(14)
    const local = lab.list(PERSISTENTVOLUMES).find(({ spec }) => spec.claimRef?.name === 'notes')
    expect(
      local?.spec.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions?.[0]?.values,
    ).toEqual([pods.find(({ metadata }) => metadata.labels?.app === 'notes')?.spec.nodeName])
    expect(
      findObstacles(appStateOf(lab, lastApply)).map(({ title, remedy }) => [title, remedy]),
    ).toEqual([['Kubernetes no longer has extensions/v1beta1.', undefined]])

    lab.advance(seconds(70))
    const balancer = lab.get(SERVICES, 'shop/web')?.status?.loadBalancer?.ingress?.[0]?.ip
    for (const host of [balancer, 'by-field.test', 'by-annotation.test']) {
      expect(lab.request('internet', `http://${host}/`).body).toContain('generic server')
    }
    expect(lab.get(GATEWAYS, 'shop/mesh')?.status?.addresses).toHaveLength(1)

    workstationAt(lab).type('kubectl scale deployment uploads -n shop --replicas=3; sleep 5')
    const again = fixAll(lab, { line, errors: '' })
    expect(again.fixed.map(({ title }) => title)).toEqual([
      'Pods on several nodes want the disk of uploads.',
    ])
    expect(lab.get(DEPLOYMENTS, 'shop/uploads')?.status?.readyReplicas).toBe(3)

    // The user's next apply keeps the class.
    workstationAt(lab).type(line)
    expect(lab.get(INGRESSES, 'shop/by-annotation')?.spec?.ingressClassName).toBe('gce')

    // A crash that a remedy has ended isn't why the pod is down after a power cut.
    const db = lab.list(PODS, 'shop').find(({ metadata }) => metadata.labels?.app === 'db')
    lab.machine(db?.spec.nodeName ?? '').powerOff()
    lab.advance(seconds(60))
    const state = { ...appStateOf(lab, lastApply), crashLog: () => 'it contains lost+found' }
    const titles = findObstacles(state).map(({ title }) => title)
    expect(titles.join()).not.toContain('lost+found')
  })
})

describe('a mistake that fails on every cluster', () => {
  const titlesFor = (objects: readonly object[], errors = '') => {
    const state = { spec: defaultSpec, objects: objects as never, crashLog: () => undefined }
    return findObstacles({ ...state, lastApply: { line: '', errors } }).map(({ title }) => title)
  }
  const pod = (container: object, waiting?: object) => ({
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'default' },
    spec: { nodeName: 'worker-1', containers: [{ name: 'c', ...container }] },
    status: { phase: 'Pending', containerStatuses: [{ name: 'c', state: { waiting } }] },
  })

  it.each([
    ['ngnix:1.27', 'pull access denied', 0],
    ['nginx:1.999', 'not found', 0],
    ['notes:1.0', 'pull access denied', 1],
  ])('is told apart from a local image: %s', (image, message, count) => {
    expect(titlesFor([pod({ image }, { reason: 'ErrImagePull', message })])).toHaveLength(count)
  })

  it.each([
    ['db', 0],
    ['db.defualt.svc', 0],
    ['db.shared.svc', 1],
  ])("is told apart from another namespace's host: %s", (host, count) => {
    const env = [{ name: 'DB_URL', value: `postgres://${host}` }]
    expect(titlesFor([pod({ env })])).toHaveLength(count)
  })

  it.each([
    ['s3-raeder', 0],
    ['s3-writer', 1],
  ])('is told apart from an absent ServiceAccount: %s', (serviceAccountName, count) => {
    const metadata = { name: 's3-reader', namespace: 'default' }
    const job = { kind: 'Job', metadata, spec: { template: { spec: { serviceAccountName } } } }
    expect(titlesFor([{ kind: 'ServiceAccount', metadata }, job])).toHaveLength(count)
  })

  it('gets no second claim beside an unused one', () => {
    const metadata = { name: 'models', namespace: 'default' }
    const claim = { kind: 'PersistentVolumeClaim', metadata, spec: {}, status: { phase: 'Bound' } }
    const user = (claimName: string) => ({
      ...pod({}),
      apiVersion: 'v1',
      spec: { containers: [], volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }] },
    })
    expect(titlesFor([claim, user('pvc')])).toEqual([])
    expect(titlesFor([claim, user('pvc'), user('models')])).toEqual([
      "The claim pvc doesn't exist.",
    ])
  })

  it('gets no command that has a control character', () => {
    const objects = [pod({ envFrom: [{ secretRef: { name: 'a\x15reboot\r' } }] })] as never
    const found = findObstacles({ spec: defaultSpec, objects, crashLog: () => undefined })
    expect(found.map(({ remedy }) => remedy)).toEqual([undefined])
  })

  it('gets no placeholder for a misspelled Secret, and no operator for a misspelled kind', () => {
    const secret = { kind: 'Secret', metadata: { name: 'login', namespace: 'default' } }
    expect(titlesFor([secret, pod({ envFrom: [{ secretRef: { name: 'logn' } }] })])).toEqual([])
    expect(titlesFor([], 'no matches for kind "Deploymnt" in version "apps/v1"')).toEqual([])
  })
})
