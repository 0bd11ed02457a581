import { expect, it } from 'vitest'
import type { KubeObject } from '../object'
import { strategyFor } from './registry'

const metadata = {
  name: 'it',
  uid: 'u',
  creationTimestamp: '2026-01-01T00:00:00Z',
  resourceVersion: '1',
}

function create(resource: string, fields: object): { object: KubeObject; messages: string[] } {
  const [group = '', name = ''] = resource.split('/')
  const strategy = strategyFor(group, name, false)
  const input = { metadata, ...fields } as unknown as KubeObject
  const object = strategy.prepareForCreate(strategy.defaults(input))
  const messages = strategy.validate(object).map(({ field, detail }) => `${field}: ${detail}`)
  return { object, messages }
}

function updateErrors(resource: string, old: object, next: object): string[] {
  const [group = '', name = ''] = resource.split('/')
  const toObject = (fields: object) => ({ metadata, ...fields }) as unknown as KubeObject
  const errors = strategyFor(group, name, false).validateUpdate(toObject(next), toObject(old))
  return errors.map(({ field, detail }) => `${field}: ${detail}`)
}

const parentRef = { resource: 'services', name: 'a' }
const named = (name: string) => ({ metadata: { ...metadata, name }, spec: { parentRef } })

it('requires the name of an IPAddress to be a canonical IP address', () => {
  const kind = 'networking.k8s.io/ipaddresses'
  for (const name of ['10.96.0.7', 'fe80::42:1dff:fe84:f9e2']) {
    const { object, messages } = create(kind, named(name))
    expect([object.metadata.generation, messages]).toEqual([undefined, []])
  }
  const firstError = (name: string) => create(kind, named(name)).messages[0]
  expect(firstError('web')).toContain('must be a valid IP address')
  expect(firstError('010.1.1.1')).toContain('must not have leading 0s')
  expect(firstError('FE80::1')).toContain('must be in canonical form ("fe80::1")')
  expect(firstError('::ffff:10.0.0.1')).toContain('must not be an IPv4-mapped IPv6 address')
  expect(create(kind, { ...named('10.0.0.1'), spec: {} }).messages).toEqual(['spec.parentRef: '])
})

it.each<[string, object, string[]]>([
  ['networking.k8s.io/servicecidrs', { spec: { cidrs: ['10.1.0.0/16', 'fd00::/108'] } }, []],
  [
    'networking.k8s.io/servicecidrs',
    { spec: { cidrs: ['10.1.0.1/16'] } },
    ['spec.cidrs[0]: must not have bits set beyond the prefix length'],
  ],
  [
    'networking.k8s.io/servicecidrs',
    { spec: { cidrs: ['10.1.0.0/16', '10.2.0.0/16'] } },
    [
      'spec.cidrs: may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
    ],
  ],
  ['node.k8s.io/runtimeclasses', { handler: 'runsc' }, []],
  ['node.k8s.io/runtimeclasses', {}, ['handler: ']],
  ['storage.k8s.io/volumeattributesclasses', { driverName: 'd', parameters: { a: 'b' } }, []],
  [
    'storage.k8s.io/volumeattributesclasses',
    { driverName: 'd' },
    ['parameters: must contain at least one key/value pair'],
  ],
  [
    'storage.k8s.io/volumeattachments',
    { spec: { attacher: 'd', nodeName: 'n', source: {} } },
    ['spec.source: must specify exactly one of inlineVolumeSpec and persistentVolumeName'],
  ],
  [
    'storage.k8s.io/csinodes',
    { spec: { drivers: [{ name: 'd', nodeID: 'n' }, { name: 'd' }] } },
    ['spec.drivers[1].nodeID: ', 'spec.drivers[1].name: '],
  ],
  [
    'storage.k8s.io/csistoragecapacities',
    { metadata: { ...metadata, namespace: 'n' }, storageClassName: 's', capacity: '-1' },
    ['capacity: must be greater than or equal to 0'],
  ],
  [
    'flowcontrol.apiserver.k8s.io/flowschemas',
    {
      spec: {
        priorityLevelConfiguration: { name: 'p' },
        rules: [{ subjects: [{ kind: 'User' }] }],
      },
    },
    [
      "spec.rules[0].subjects[0].user: user is required when subject kind is 'User'",
      'spec.rules[0]: at least one of resourceRules and nonResourceRules has to be non-empty',
    ],
  ],
  [
    'flowcontrol.apiserver.k8s.io/prioritylevelconfigurations',
    {
      spec: {
        type: 'Limited',
        limited: { limitResponse: { type: 'Queue', queuing: { queues: 4 } } },
      },
    },
    ['spec.limited.limitResponse.queuing.handSize: should not be greater than queues (4)'],
  ],
])('validates %s (%#)', (resource, fields, messages) => {
  expect(create(resource, fields).messages).toEqual(messages)
})

it.each([
  ['node.k8s.io/runtimeclasses', { handler: 'a' }, { handler: 'b' }, 'handler'],
  [
    'networking.k8s.io/ipaddresses',
    { spec: { parentRef } },
    { spec: { parentRef: { ...parentRef, name: 'b' } } },
    'spec.parentRef',
  ],
  [
    'networking.k8s.io/servicecidrs',
    { spec: { cidrs: ['10.1.0.0/16'] } },
    { spec: { cidrs: ['10.2.0.0/16'] } },
    'spec.cidrs[0]',
  ],
])('rejects an update to the identifying field of %s', (resource, old, next, field) => {
  expect(updateErrors(resource, old, old)).toEqual([])
  expect(updateErrors(resource, old, next)).toEqual([`${field}: field is immutable`])
})

const event = {
  metadata: { ...metadata, namespace: 'team' },
  regarding: { kind: 'Pod', namespace: 'team', name: 'p' },
  eventTime: '2026-01-01T00:00:00.000000Z',
  reportingController: 'example.com/c',
  reportingInstance: 'c-1',
  action: 'Look',
  reason: 'Seen',
  type: 'Normal',
}

it('validates events.k8s.io Events strictly, and gives them no generation', () => {
  const kind = 'events.k8s.io/events'
  const { object, messages } = create(kind, event)
  expect([object.metadata.generation, messages]).toEqual([undefined, []])
  // Go clients send `deprecatedSource` as an empty struct, which counts as unset.
  expect(create(kind, { ...event, deprecatedSource: {} }).messages).toEqual([])
  expect(create(kind, { ...event, action: '', type: 'Odd', deprecatedCount: 1 }).messages).toEqual([
    'action: ',
    'type: has invalid value: Odd',
    'count: needs to be unset',
  ])
  expect(updateErrors(kind, event, { ...event, note: 'x' })).toEqual([
    'message: field is immutable',
  ])
})

it.each([
  ['10.1.0.0/16', true],
  ['10.0.0.0/8', false],
  ['8.0.0.0/6', false],
  ['11.0.0.0/16', false],
  ['fd00::/120', false],
])('accepts %s as an exception to the ipBlock 10.0.0.0/8: %s', (except, isValid) => {
  const ingress = [{ from: [{ ipBlock: { cidr: '10.0.0.0/8', except: [except] } }] }]
  const spec = { podSelector: {}, ingress }
  const { messages } = create('networking.k8s.io/networkpolicies', {
    metadata: { ...metadata, namespace: 'default' },
    spec,
  })
  const error = 'spec.ingress[0].from[0].ipBlock.except[0]: must be a strict subset of `cidr`'
  expect(messages.filter((text) => text.startsWith('spec'))).toEqual(isValid ? [] : [error])
})
