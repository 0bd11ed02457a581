import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { apiVersionOf, type KubeObject } from '#engine/api/object'
import { BUILT_IN_RESOURCES } from '../../session/objects/other-kinds'
import { LAST_APPLIED } from '../objects/last-applied'
import { appGraph, type GraphOptions } from './app-graph'
import { toMermaid } from './mermaid'

/** Builds an object from `Kind name` and fields in YAML's flow style. Its UID is its title. */
function make(title: string, fields = '', metadata: object = {}): KubeObject {
  const [kind = '', name = ''] = title.split(' ')
  const resource = BUILT_IN_RESOURCES.get(kind)
  const scope = resource?.namespaced === false ? {} : { namespace: 'default' }
  const apiVersion = resource ? apiVersionOf(resource) : 'example.com/v1'
  return {
    apiVersion,
    kind,
    metadata: { name, uid: title, ...scope, ...metadata },
    ...parse(`{${fields}}`),
  }
}

function workload(title: string, spec = 'containers: []', app = title.split(' ')[1]) {
  const template = `template: {metadata: {labels: {app: ${app}}}, spec: {${spec}}}`
  return make(title, `spec: {replicas: 0, ${template}}`)
}

function ownedBy({ apiVersion, kind, metadata: { name, uid } }: KubeObject) {
  return { ownerReferences: [{ apiVersion, kind, name, uid, controller: true }] }
}

/** Describes each edge by its target's name, and its problem or else the target's presence. */
function ends(objects: KubeObject[], options?: GraphOptions): string[] {
  const { nodes, edges } = appGraph(objects, options)
  return edges.map(({ to, problem, isDraft }) => {
    const { name, presence } = nodes.find(({ id }) => id === to)!
    return [name, problem?.brief ?? presence, problem?.nearMatch, isDraft && 'unapplied']
      .filter(Boolean)
      .join(', ')
  })
}

const web = workload('Deployment web', 'containers: [{ports: [{name: http}]}]')
const service = make('Service web', 'spec: {selector: {app: web}}')
const token = make('Secret token', 'data: {user: a}, stringData: {password: b}')
const variable = (ref: string) => `initContainers: [{env: [{valueFrom: {secretKeyRef: {${ref}}}}]}]`
const userOf = (fields: string) => workload('Deployment web', `containers: [], ${fields}`)

describe('references', () => {
  it.each([
    [variable('name: token, key: password'), ['token, live']],
    [variable('name: token, key: pasword'), ['token, No key pasword, password']],
    [variable('name: token, key: other, optional: true'), ['token, live']],
    ['volumes: [{name: a, secret: {secretName: other, optional: true}}]', ['other, optional']],
    [
      'volumes: [{name: a, projected: {sources: [{secret: {name: tokne}}]}}]',
      ['tokne, No such Secret, token'],
    ],
    ['volumes: [{name: a, configMap: {name: kube-root-ca.crt}}]', ['kube-root-ca.crt, unchecked']],
    ['imagePullSecrets: [{name: token}, {name: ""}]', ['token, live']],
    ['serviceAccountName: default', []],
  ])('of a pod with %s', (fields, expected) => {
    expect(ends([userOf(fields), token])).toEqual(expected)
  })

  it.each([
    ['selector: {app: web}, ports: [{port: 80, targetPort: 9999}]', ['web, live']],
    ['selector: {app: web}, ports: [{port: 80, targetPort: www}]', ['web, No port www, http']],
    ['selector: {app: Web}', ['app=Web, Matches no pods, app=web']],
    ['selector: {app: web-server}', ['app=web-server, Matches no pods']],
    [
      'selector: {app: web-server}, ports: [{port: 80, targetPort: http}]',
      ['app=web-server, Matches no pods, app=web'],
    ],
    ['selector: {app: cache}', ['app=cache, Matches no pods']],
    ['selector: {statefulset.kubernetes.io/pod-name: db-0}', ['db, live']],
    ['selector: {job-name: once}', ['once, live']],
    ['selector: {role: primary}', ['db, live']],
    ['type: ExternalName, selector: {app: other}', []],
    ['selector: {}', []],
  ])('of a Service with %s', (spec, expected) => {
    const db = workload('StatefulSet db')
    const pod = make('Pod db-0', '', { ...ownedBy(db), labels: { role: 'primary' } })
    expect(
      ends([web, db, pod, workload('Job once'), make('Service a', `spec: {${spec}}`)]),
    ).toEqual(expected)
  })

  it.each([
    [
      'Ingress',
      'defaultBackend: {service: {name: api, port: {number: 81}}}',
      ['api, No port 81, 80'],
    ],
    ['Ingress', 'tls: [{hosts: [a]}, {secretName: cert}]', ['cert, No such Secret']],
    ['HTTPRoute', 'parentRefs: [{name: gate, sectionName: http}]', ['site, live']],
    ['HTTPRoute', 'parentRefs: [{name: gate, sectionName: tls}]', ['gate, No listener tls, http']],
    [
      'HTTPRoute',
      'rules: [{backendRefs: [{name: far, namespace: b}]}]',
      ['far, No ReferenceGrant'],
    ],
    ['NetworkPolicy', 'podSelector: {matchLabels: {}}', []],
  ])('of %s with %s', (kind, spec, expected) => {
    const targets = [
      make('Service api', 'spec: {ports: [{port: 80}]}'),
      make('Service far', '', { namespace: 'b' }),
      make('Gateway gate', 'spec: {listeners: [{name: http, port: 80}]}'),
    ]
    expect(ends([...targets, make(`${kind} site`, `spec: {${spec}}`)])).toEqual(expected)
  })

  it.each([
    [['models', 'logs', 'data-db-1'], ', models'],
    [['logs'], ''],
    [['models', 'cache'], ''],
  ])('to a missing claim suggest the only unused one of %j', (names, suggestion) => {
    const volume = (name: string) =>
      `volumes: [{name: a, persistentVolumeClaim: {claimName: ${name}}}]`
    const claims = names.map((name) => make(`PersistentVolumeClaim ${name}`, 'spec: {}'))
    const users = [userOf(volume('pvc')), workload('Job a', `containers: [], ${volume('logs')}`)]
    expect(ends([...claims, ...users])).toContain(`pvc, No such PersistentVolumeClaim${suggestion}`)
  })

  it('of a Service suggest the labels of its namesake, unless that has a Service', () => {
    const wrong = make('Service web', 'spec: {selector: {app: web-server}}')
    const other = make('Service other', 'spec: {selector: {app: web}}')
    expect(ends([web, wrong])).toEqual(['app=web-server, Matches no pods, app=web'])
    expect(ends([web, wrong, other])).toContain('app=web-server, Matches no pods')
  })

  it('are unchecked if their kind is not loaded, and hidden in a challenge', () => {
    const objects = [service, workload('Job a', 'containers: [], serviceAccountName: robot')]
    expect(ends(objects, { isLoaded: () => false })).toEqual([
      'robot, unchecked',
      'app=web, unchecked',
    ])
    expect(appGraph(objects, { hidesLooseEnds: true })).toMatchObject({
      nodes: { length: 2 },
      edges: [],
    })
  })
})

describe('nodes', () => {
  it("have their release's latest revision, whose Secrets get no nodes", () => {
    const stored = (version: string, status: string) =>
      make(`Secret sh.helm.release.v1.web.v${version}`, '', {
        labels: { owner: 'helm', name: 'web', version, status },
      })
    const managed = (name: string) =>
      make(`ConfigMap ${name}`, '', {
        annotations: {
          'meta.helm.sh/release-name': name,
          'meta.helm.sh/release-namespace': 'default',
        },
      })
    const objects = [
      stored('10', 'failed'),
      stored('9', 'deployed'),
      managed('gone'),
      managed('web'),
    ]
    expect(appGraph(objects).nodes.map(({ release }) => release)).toEqual([
      undefined,
      { namespace: 'default', name: 'web', revision: 10, status: 'failed' },
    ])
  })

  it("include the cluster's objects only if the user's refer to them", () => {
    const system = { namespace: 'kube-system' }
    const fields = 'roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: User, name: a}]'
    const binding = make('RoleBinding mine', fields, {
      ...system,
      managedFields: [{ manager: 'helm' }],
    })
    const others = [
      make('ClusterRole view'),
      make('ClusterRole edit'),
      make('ConfigMap coredns', '', system),
      make('Lease a'),
    ]
    const { nodes } = appGraph([binding, ...others])
    expect(nodes.map(({ name }) => name)).toEqual(['view', 'mine', 'a'])
  })

  it('join a pod to the default ServiceAccount only while that is bound', () => {
    const objects = [make('Pod tool', 'spec: {containers: []}'), make('ServiceAccount default')]
    const subjects = '[{kind: ServiceAccount, name: default}, {kind: Group, name: devs}]'
    const binding = make('RoleBinding all', `roleRef: {kind: Role, name: r}, subjects: ${subjects}`)
    expect(appGraph(objects).edges).toEqual([])
    expect(appGraph([...objects, binding, make('Role r')]).edges.map(({ id }) => id)).toEqual([
      'Pod default/tool uses ServiceAccount default/default',
      'RoleBinding default/all grants Group devs',
      'RoleBinding default/all grants Role default/r',
      'RoleBinding default/all grants ServiceAccount default/default',
    ])
  })

  it('survive cycles of owners and deleted owners', () => {
    const { nodes } = appGraph([
      make('Shirt a', '', ownedBy(make('Shirt b'))),
      make('Shirt b', '', ownedBy(make('Shirt a'))),
      make('Pod c', '', ownedBy(make('ReplicaSet gone'))),
    ])
    expect(nodes).toMatchObject([
      { note: 'deleted' },
      { owner: 'Shirt.example.com default/b' },
      { name: 'b' },
    ])
    expect(nodes[2]?.owner).toBeUndefined()
  })
})

it.each([
  [[''], 'denies all incoming traffic'],
  [['', 'ingress: [{}]'], 'all traffic allowed'],
  [
    [
      'ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]',
      'ingress: [{ports: [{port: 80}]}]',
    ],
    'only from web, or on port 80',
  ],
  [
    ['egress: [{ports: [{port: 53, protocol: UDP}]}]'],
    'denies all incoming traffic; outgoing only on port 53/UDP',
  ],
])('adds up the policies %j', (specs, sentence) => {
  const policies = specs.map((spec, index) => make(`NetworkPolicy p${index}`, `spec: {${spec}}`))
  expect(appGraph([web, ...policies]).edges.map(({ label }) => label)).toEqual(
    specs.map(() => sentence),
  )
})

describe('drafts', () => {
  const user = userOf(variable('name: token, key: user'))

  it('show what an edit would break, beside what is live', () => {
    const pod = make('Pod web-1', '', { ...ownedBy(web), labels: { app: 'web' } })
    const drafts = [{ object: workload('Deployment web', undefined, 'shop') }]
    expect(ends([web, pod, service], { drafts })).toEqual([
      'app=web, Matches no pods, unapplied',
      'web, live',
    ])
  })

  it('leave a selector unchecked if an operator may create its pods', () => {
    const drafts = [{ object: service }, { object: make('Shirt a') }]
    expect(ends([], { drafts })).toEqual(['app=web, unchecked, unapplied'])
  })

  it("don't repair a live reference", () => {
    expect(ends([user], { drafts: [{ object: token }] })).toEqual(['token, Not applied'])
  })

  it('leave no loose end that the running Apply is about to connect', () => {
    const problems = (live: KubeObject, awaited: KubeObject, incoming: readonly KubeObject[]) => {
      const { edges } = appGraph([live], {
        drafts: [{ object: live }, { object: awaited }],
        incoming,
      })
      return edges.map(({ problem }) => problem?.brief ?? 'whole')
    }
    expect(problems(user, token, [user, token])).toEqual(['whole'])
    expect(problems(user, token, [user])).toEqual(['Not applied'])
    expect(problems(user, service, [user, service])).toContain('No such Secret')
    expect(problems(service, web, [web])).toEqual(['whole'])
  })

  it('keep a loose end that an edit removes until that edit is stored', () => {
    expect(ends([user], { drafts: [{ object: web }], incoming: [web] })).toEqual([
      'token, No such Secret',
    ])
  })

  it("don't blame a selector for a workload that isn't applied, unless it was edited", () => {
    const drafts = [{ object: service }, { object: web }]
    expect(ends([service], { drafts })[0]).toBe('app=web, Deployment not applied')
    const misspelled = make('Service web', 'spec: {selector: {app: wbe}}')
    expect(ends([misspelled], { drafts })[0]).toBe('app=wbe, Matches no pods')
  })

  it('remove only the keys that Apply would remove', () => {
    const drafts = [{ object: make('Secret token', 'data: {}') }]
    const applied = make('Secret token', 'data: {user: a}', {
      annotations: { [LAST_APPLIED]: JSON.stringify(token) },
    })
    expect(ends([user, token], { drafts })).toEqual(['token, live'])
    expect(ends([user, applied], { drafts })).toEqual([
      'token, live',
      'token, No key user, unapplied',
    ])
  })
})

it('writes Mermaid text with escaped names', () => {
  expect(toMermaid(appGraph([service, make('Role a"]<b>')]))).toMatchInlineSnapshot(`
    "flowchart LR
      n0["app=web<br>Matches no pods"]
      n1["Role a#34;#93;#60;b#62;"]
      n2(["Service web"])
      n2 -.-x|"Matches no pods"| n0
      linkStyle 0 stroke:#c62828,color:#c62828
      style n0 stroke:#c62828,color:#c62828
    "
  `)
})
