import { expect, it } from 'vitest'
import type { KubeObject } from '../../object'
import { dedupOwnerReferences } from './owners'
import { warningsFor } from './registry'

function collectWarnings(resource: string, object: object, old?: object): readonly string[] {
  const [group = '', name = ''] = resource.split('/')
  const rules = warningsFor(group, name)
  const warnings: string[] = []
  const named = (fields: object) =>
    ({ metadata: { name: 'it' }, ...fields }) as unknown as KubeObject
  if (old) rules?.update?.(named(object), named(old), warnings)
  else rules?.create?.(named(object), warnings)
  return warnings
}

const pod = (spec: object, container: object = {}) => ({
  spec: { containers: [{ name: 'c', ...container }], ...spec },
})
const duplicatePorts = (first: object, second: object) => [
  { containerPort: 80, protocol: 'TCP', ...first },
  { containerPort: 80, protocol: 'TCP', ...second },
]
const first = 'spec.containers[0].ports[0]'

it.each<[string, object, readonly string[]]>([
  [
    'fractional byte values',
    pod(
      { overhead: { memory: '1500m' } },
      { resources: { limits: { memory: '100m', cpu: '100m' }, requests: { memory: '1Gi' } } },
    ),
    [
      'spec.overhead[memory]: fractional byte value "1500m" is invalid, must be an integer',
      'spec.containers[0].resources.limits[memory]: fractional byte value "100m" is invalid, must be an integer',
    ],
  ],
  [
    'duplicate environment variables',
    pod(
      {},
      {
        env: [
          { name: 'A', value: 'x' },
          { name: 'A', value: '$(A)y' },
          { name: 'A', value: 'z' },
        ],
      },
    ),
    [
      'spec.containers[0].env[2]: hides previous definition of "A", which may be dropped when using apply',
    ],
  ],
  [
    'ports declared twice',
    pod({}, { ports: duplicatePorts({ name: 'web' }, { name: 'web' }) }),
    [
      `spec.containers[0].ports[1]: duplicate port definition with ${first}`,
      `spec.containers[0].ports[1]: duplicate port name "web" with ${first}, services and probes that select ports by name will use ${first}`,
    ],
  ],
  [
    'ports that overlap',
    pod({}, { ports: duplicatePorts({ hostPort: 80 }, { hostPort: 80, hostIP: '10.0.0.1' }) }),
    [`spec.containers[0].ports[1]: dangerously ambiguous port definition with ${first}`],
  ],
  [
    'a hostIP without a hostPort',
    pod({}, { ports: [{ containerPort: 80, protocol: 'TCP', hostIP: '10.0.0.1' }] }),
    [
      `${first}: hostIP set without hostPort: {Name: HostPort:0 ContainerPort:80 Protocol:TCP HostIP:10.0.0.1}`,
    ],
  ],
  [
    'deprecated node labels and missing selectors',
    pod({
      nodeSelector: { 'beta.kubernetes.io/os': 'linux' },
      topologySpreadConstraints: [{ topologyKey: 'failure-domain.beta.kubernetes.io/zone' }],
    }),
    [
      'spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead',
      'spec.topologySpreadConstraints[0].topologyKey: failure-domain.beta.kubernetes.io/zone is deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
      'spec.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching no pod',
    ],
  ],
  [
    'volumes',
    pod({
      volumes: [
        { name: 'g', gitRepo: { repository: 'r' } },
        {
          name: 'm',
          configMap: {
            name: 'cm',
            items: [
              { key: 'a', path: 'etc' },
              { key: 'b', path: 'etc/b' },
              { key: 'c', path: 'etcetera' },
            ],
          },
        },
      ],
    }),
    [
      'spec.volumes[0].gitRepo: deprecated in v1.11, and disabled by default in v1.33+',
      'volume "m" (ConfigMap "cm"): overlapping paths: "etc/b" with "etc"',
    ],
  ],
  [
    'repeated secrets and a negative grace period',
    pod({
      imagePullSecrets: [{ name: 's' }, { name: 's' }, {}],
      terminationGracePeriodSeconds: -1,
    }),
    [
      'spec.imagePullSecrets[1].name: duplicate name "s"',
      'spec.imagePullSecrets[2].name: invalid empty name ""',
      'spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1',
    ],
  ],
  ['nothing', pod({}, { ports: [{ containerPort: 80, protocol: 'TCP' }] }), []],
])('warns about %s in a pod', (_, object, expected) => {
  expect(collectWarnings('/pods', object)).toEqual(expected)
})

const template = pod({}, { resources: { requests: { memory: '1m' } } })
const fraction = 'fractional byte value "1m" is invalid, must be an integer'

it.each<[string, object, string]>([
  ['apps/deployments', { spec: { template } }, 'spec.template.'],
  ['apps/statefulsets', { spec: { template } }, 'spec.template.'],
  ['apps/daemonsets', { spec: { template } }, 'spec.template.'],
  ['/replicationcontrollers', { spec: { template } }, 'spec.template.'],
  ['/podtemplates', { template }, 'template.'],
  ['batch/jobs', { spec: { template } }, 'spec.template.'],
  [
    'batch/cronjobs',
    { spec: { schedule: '* * * * *', jobTemplate: { spec: { template } } } },
    'spec.jobTemplate.spec.template.',
  ],
])(
  'warns about the pod template of %s on create, but not on an unchanged update',
  (resource, object, path) => {
    const at = `${path}spec.containers[0].resources.requests[memory]`
    expect(collectWarnings(resource, object)).toEqual([`${at}: ${fraction}`])
    expect(collectWarnings(resource, object, object)).toEqual([])
  },
)

const headless = { spec: { type: 'ClusterIP', clusterIP: 'None', sessionAffinity: 'ClientIP' } }

it.each<[string, object, string]>([
  [
    'apps/deployments',
    { metadata: { name: 'a.b' }, spec: {} },
    "metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')]",
  ],
  ['/services', headless, 'spec.SessionAffinity is ignored for headless services'],
  [
    '/services',
    { spec: { type: 'ClusterIP', externalIPs: ['10.0.0.1'] } },
    'spec.externalIPs is deprecated and may no longer be implemented in some clusters',
  ],
  [
    '/services',
    { spec: { type: 'NodePort', loadBalancerIP: '2001:DB8:0::1' } },
    'spec.loadBalancerIP: IPv6 address "2001:DB8:0::1" should be in RFC 5952 canonical format ("2001:db8::1")',
  ],
  [
    'networking.k8s.io/ingresses',
    { metadata: { name: 'i', annotations: { 'kubernetes.io/ingress.class': 'nginx' } }, spec: {} },
    'annotation "kubernetes.io/ingress.class" is deprecated, please use \'spec.ingressClassName\' instead',
  ],
  [
    '/persistentvolumeclaims',
    { spec: { resources: { requests: { storage: '1500m' } } } },
    'spec.resources.requests[storage]: fractional byte value "1500m" is invalid, must be an integer',
  ],
  [
    '/persistentvolumes',
    { spec: { persistentVolumeReclaimPolicy: 'Recycle' } },
    'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
  ],
  [
    '/resourcequotas',
    { spec: { hard: { cpu: '2', 'limits.cpu': '1500m' } } },
    'ResourceQuota cpu (2) should be less than limits.cpu (1500m)',
  ],
  [
    'discovery.k8s.io/endpointslices',
    { addressType: 'FQDN', endpoints: [{ addresses: ['a.example'] }] },
    'spec.addressType: FQDN endpoints are deprecated',
  ],
])('warns about deprecated or suspicious fields of %s (%#)', (resource, object, expected) => {
  expect(collectWarnings(resource, object)).toEqual([expected])
})

it('removes duplicate owner references and warns about them', () => {
  const owner = (uid: string) => ({ apiVersion: 'v1', kind: 'Pod', name: 'p', uid })
  const metadata = { name: 'it', ownerReferences: [owner('1'), owner('2'), owner('1')] }
  const warnings: string[] = []
  const object = dedupOwnerReferences({ metadata } as KubeObject, warnings)
  expect(object.metadata.ownerReferences?.map(({ uid }) => uid)).toEqual(['1', '2'])
  expect(warnings).toEqual([expect.stringMatching(/duplicate entries; .* observed: 1$/)])
})
