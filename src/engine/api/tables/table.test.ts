import { expect, it } from 'vitest'
import { API_GROUPS } from '../machinery/discovery'
import type { KubeObject } from '../object'
import { tableOf } from './table'

const hourLater = Date.UTC(2026, 0, 1, 1) * 1_000
const metadata = { name: 'it', creationTimestamp: '2026-01-01T00:00:00Z' }

function table(kind: string, parts: object) {
  const [group = '', name = ''] = kind.split('/')
  const object = { metadata, ...parts } as unknown as KubeObject
  return tableOf({ group, kind: name, metadata: {}, objects: [object], now: hourLater })
}

/** An object's row as `Column=cell` pairs, for the columns shown without `-o wide`. */
function row(kind: string, parts: object): string {
  const { columnDefinitions, rows } = table(kind, parts)
  return (columnDefinitions ?? [])
    .flatMap(({ name, priority }, i) => (priority === 0 ? [`${name}=${rows?.[0]?.cells[i]}`] : []))
    .join(' ')
}

it('uses the default columns only for the kinds that use them in Kubernetes', () => {
  const generic: string[] = []
  for (const { name: group, versions } of API_GROUPS) {
    for (const { resources } of versions) {
      for (const { kind, name, verbs } of resources) {
        if (name.includes('/') || !verbs.includes('list')) continue
        const { columnDefinitions } = tableOf({ group, kind, metadata: {}, objects: [], now: 0 })
        if (columnDefinitions?.[1]?.name === 'Created At') generic.push(kind)
      }
    }
  }
  expect(generic.sort()).toEqual([
    'CSIStorageCapacity',
    'ClusterRole',
    'CustomResourceDefinition',
    'LimitRange',
    'Role',
  ])
})

const annotations = { 'ingressclass.kubernetes.io/is-default-class': 'true' }
const parameters = { apiGroup: 'k8s.example.com', kind: 'Settings', name: 'edge' }
const parentRef = { group: '', resource: 'services', namespace: 'default', name: 'web' }
const queuing = { queues: 64, handSize: 6, queueLengthLimit: 50 }
const limited = { nominalConcurrencyShares: 30, limitResponse: { type: 'Queue', queuing } }
const selector = {
  matchLabels: { b: '2', a: '1' },
  matchExpressions: [{ key: 'k', operator: 'In', values: ['x', 'y'] }],
}
const selectorText =
  '&LabelSelector{MatchLabels:map[string]string{a: 1,b: 2,},MatchExpressions:[]LabelSelectorRequirement{LabelSelectorRequirement{Key:k,Operator:In,Values:[x y],},},}'

it.each([
  [
    'networking.k8s.io/IngressClass',
    {
      metadata: { ...metadata, annotations },
      spec: { controller: 'example.com/edge', parameters },
    },
    'Name=it (default) Controller=example.com/edge Parameters=Settings.k8s.example.com/edge Age=60m',
  ],
  [
    'networking.k8s.io/IPAddress',
    { spec: { parentRef } },
    'Name=it ParentRef=services/default/web',
  ],
  [
    'networking.k8s.io/ServiceCIDR',
    { spec: { cidrs: ['10.96.0.0/16', 'fd00::/108'] } },
    'Name=it CIDRs=10.96.0.0/16,fd00::/108 Age=60m',
  ],
  ['node.k8s.io/RuntimeClass', { handler: 'runsc' }, 'Name=it Handler=runsc Age=60m'],
  [
    'flowcontrol.apiserver.k8s.io/FlowSchema',
    {
      spec: {
        priorityLevelConfiguration: { name: 'system' },
        matchingPrecedence: 500,
        distinguisherMethod: { type: 'ByUser' },
      },
      status: { conditions: [{ type: 'Dangling', status: 'False' }] },
    },
    'Name=it PriorityLevel=system MatchingPrecedence=500 DistinguisherMethod=ByUser Age=60m MissingPL=False',
  ],
  [
    'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration',
    { spec: { type: 'Limited', limited } },
    'Name=it Type=Limited NominalConcurrencyShares=30 Queues=64 HandSize=6 QueueLengthLimit=50 Age=60m',
  ],
  [
    'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration',
    { spec: { type: 'Exempt' } },
    'Name=it Type=Exempt NominalConcurrencyShares=<none> Queues=<none> HandSize=<none> QueueLengthLimit=<none> Age=60m',
  ],
  [
    'certificates.k8s.io/CertificateSigningRequest',
    {
      spec: { signerName: 'example.com/s', username: 'ann', expirationSeconds: 86_400 },
      status: { conditions: [{ type: 'Approved', status: 'True' }], certificate: 'eA==' },
    },
    'Name=it Age=60m SignerName=example.com/s Requestor=ann RequestedDuration=24h Condition=Approved,Issued',
  ],
  [
    'admissionregistration.k8s.io/ValidatingWebhookConfiguration',
    { webhooks: [{}, {}] },
    'Name=it Webhooks=2 Age=60m',
  ],
  [
    'admissionregistration.k8s.io/ValidatingAdmissionPolicy',
    { spec: { validations: [{}], paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } } },
    'Name=it Validations=1 ParamKind=v1/ConfigMap Age=60m',
  ],
  [
    'admissionregistration.k8s.io/MutatingAdmissionPolicy',
    { spec: { mutations: [{}] } },
    'Name=it Mutations=1 ParamKind=<unset> Age=60m',
  ],
  [
    'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding',
    { spec: { policyName: 'p', paramRef: { name: 'c' } } },
    'Name=it PolicyName=p ParamRef=*/c Age=60m',
  ],
  [
    'admissionregistration.k8s.io/MutatingAdmissionPolicyBinding',
    { spec: { policyName: 'p', paramRef: { selector } } },
    `Name=it PolicyName=p ParamRef=${selectorText} Age=60m`,
  ],
  [
    'storage.k8s.io/CSIDriver',
    { spec: { storageCapacity: true, volumeLifecycleModes: ['Persistent', 'Ephemeral'] } },
    'Name=it AttachRequired=true PodInfoOnMount=false StorageCapacity=true TokenRequests=<unset> RequiresRepublish=false Modes=Persistent,Ephemeral Age=60m',
  ],
  ['storage.k8s.io/CSINode', { spec: { drivers: [{}] } }, 'Name=it Drivers=1 Age=60m'],
  [
    'storage.k8s.io/VolumeAttachment',
    {
      spec: { attacher: 'd', nodeName: 'n', source: { persistentVolumeName: 'pv' } },
      status: { attached: true },
    },
    'Name=it Attacher=d PV=pv Node=n Attached=true Age=60m',
  ],
  ['storage.k8s.io/VolumeAttributesClass', { driverName: 'd' }, 'Name=it DriverName=d Age=60m'],
  ['resource.k8s.io/DeviceClass', {}, 'Name=it Age=60m'],
  ['resource.k8s.io/ResourceClaimTemplate', {}, 'Name=it Age=60m'],
  [
    'resource.k8s.io/ResourceClaim',
    { status: { allocation: {}, reservedFor: [{}] } },
    'Name=it State=allocated,reserved Age=60m',
  ],
  [
    'resource.k8s.io/ResourceSlice',
    { spec: { nodeName: 'n', driver: 'd', pool: { name: 'p' } } },
    'Name=it Node=n Driver=d Pool=p Age=60m',
  ],
  [
    '/ComponentStatus',
    { conditions: [{ type: 'Healthy', status: 'False', error: 'refused' }] },
    'Name=it Status=Unhealthy Message= Error=refused',
  ],
  [
    'apiregistration.k8s.io/APIService',
    {
      spec: { service: { namespace: 'kube-system', name: 'metrics' } },
      status: { conditions: [{ type: 'Available', status: 'False', reason: 'MissingEndpoints' }] },
    },
    'Name=it Service=kube-system/metrics Available=False (MissingEndpoints) Age=60m',
  ],
])('prints a %s', (kind, parts, expected) => {
  expect(row(kind, parts)).toBe(expected)
})

const terminated = (exitCode: number) => ({
  ready: false,
  restartCount: 0,
  state: { terminated: { exitCode, reason: exitCode === 0 ? 'Completed' : 'Error' } },
})
const running = { ready: true, restartCount: 0, state: { running: {} } }

it.each([
  ['Failed', [terminated(0), terminated(1)], 'Error'],
  ['Running', [terminated(0), terminated(1), running], 'Error'],
  ['Running', [terminated(0), running], 'NotReady'],
  ['Succeeded', [terminated(0), terminated(0)], 'Completed'],
])('derives the status of a %s pod from its containers (%#)', (phase, statuses, status) => {
  const spec = { containers: statuses.map(() => ({})) }
  const parts = { spec, status: { phase, containerStatuses: statuses } }
  expect(row('/Pod', parts)).toContain(`Status=${status} `)
})

it('prints the architecture of a node after its kernel version', () => {
  const nodeInfo = { kernelVersion: '6.12.0', architecture: 'arm64' }
  expect(table('/Node', { status: { nodeInfo } }).rows?.[0]?.cells).toContain('6.12.0 (arm64)')
})
