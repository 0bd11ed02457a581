import { beforeAll, describe, expect, it } from 'vitest'
import {
  type ApiFixture,
  apiFixture,
  createServiceAccount,
} from '../../../../testing/fixtures/api-fixture'
import type { SubjectAccessReview } from '../../../api/generated/authorization-v1'
import type { PolicyRule, Role, RoleBinding, Subject } from '../../../api/generated/rbac-v1'
import { BOOTSTRAP_OBJECTS } from '../../../api/machinery/bootstrap'
import { type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import {
  CLUSTERROLEBINDINGS,
  CLUSTERROLES,
  NAMESPACES,
  PODS,
  ROLEBINDINGS,
  ROLES,
} from '../../../api/resources'
import type { ApiRequest, Identity } from '../../../client/request'
import type { Machine } from '../../../sim/machine'
import type { LinkFault } from '../../../sim/network'
import { type Random, randomStream } from '../../../sim/random'
import { millis } from '../../../sim/time'
import type { ApiServerInspection } from '../server'

interface Question extends Identity {
  readonly verb: string
  readonly group: string
  /** The resource with its subresource, such as `pods/log`, or a URL if it starts with a slash. */
  readonly target: string
  readonly namespace: string
  readonly name: string
}

/** RBAC as the Kubernetes documentation describes it. It shares no code with the authorizer. */
function referenceAllows(objects: readonly KubeObject[], question: Question): boolean {
  const { user, groups, verb, group, target, namespace, name } = question
  const has = (list: readonly string[] = [], ...values: string[]) =>
    ['*', ...values].some((value) => list.includes(value))
  const ruleAllows = (rule: PolicyRule) =>
    has(rule.verbs, verb) &&
    (target.startsWith('/')
      ? rule.nonResourceURLs?.some((url) => new RegExp(`^${url.replace('*', '.*')}$`).test(target))
      : has(rule.apiGroups, group) &&
        has(rule.resources, target, target.replace(/^\w+\//, '*/')) &&
        (!rule.resourceNames || rule.resourceNames.includes(name)))
  const bindingAllows = ({ metadata: { namespace: scope }, subjects, roleRef }: RoleBinding) =>
    (!scope || scope === namespace) &&
    subjects?.some(({ kind, name: subject, namespace: home = scope }) =>
      kind === 'Group'
        ? groups.includes(subject)
        : user === (kind === 'User' ? subject : `system:serviceaccount:${home}:${subject}`),
    ) &&
    objects.some(
      ({ kind, metadata, rules }: Role) =>
        kind === roleRef.kind &&
        metadata.name === roleRef.name &&
        (kind === 'ClusterRole' || metadata.namespace === scope) &&
        rules?.some(ruleAllows),
    )
  return groups.includes('system:masters') || (objects as RoleBinding[]).some(bindingAllows)
}

const namespaces = ['default', 'shop']
const users = ['ann', 'bob', 'dev', 'system:kube-scheduler']
const teams = ['dev', 'ops', 'ann']
const verbs = ['get', 'list', 'create', 'delete']
const apiGroups = ['', 'apps']
const targets = ['pods', 'pods/log', 'secrets', 'nodes', 'deployments', 'deployments/scale']
const names = ['one', 'two']
const urls = ['/metrics', '/metrics/slis', '/api', '/logs']

const pick = <T>(random: Random, all: readonly T[]) => all[random.below(all.length)] as T
const some = <T>(random: Random, all: readonly T[]) => [
  ...new Set([pick(random, all), pick(random, all)]),
]

function randomRule(random: Random, isClusterWide: boolean): PolicyRule {
  const rule = { verbs: some(random, [...verbs, '*']) }
  if (isClusterWide && random.chance(300)) {
    return { ...rule, nonResourceURLs: some(random, [...urls, '/metrics/*', '/log*']) }
  }
  return {
    ...rule,
    apiGroups: some(random, [...apiGroups, '*']),
    resources: some(random, [...targets, '*', '*/scale', 'pods/*']),
    ...(random.chance(300) && { resourceNames: some(random, [...names, '*']) }),
  }
}

function randomSubject(random: Random, isClusterWide: boolean): Subject {
  const kind = pick(random, ['User', 'Group', 'ServiceAccount'])
  if (kind === 'User') return { kind, name: pick(random, users) }
  if (kind === 'Group')
    return { kind, name: pick(random, [...teams, 'system:serviceaccounts:shop']) }
  const hasNamespace = isClusterWide || random.chance(500)
  return { kind, name: 'ann', ...(hasNamespace && { namespace: pick(random, namespaces) }) }
}

/** Two roles and three bindings per scope. Some bindings refer to a missing or a default role. */
function randomPolicy(random: Random): [ResourceRef, KubeObject][] {
  return [undefined, ...namespaces].flatMap((namespace) => {
    const [role, binding] = namespace ? [ROLES, ROLEBINDINGS] : [CLUSTERROLES, CLUSTERROLEBINDINGS]
    const object = (ref: ResourceRef, name: string, fields: object): [ResourceRef, KubeObject] => [
      ref,
      { kind: ref.kind, metadata: { name, ...(namespace && { namespace }) }, ...fields },
    ]
    const twice = <T>(make: (random: Random, isClusterWide: boolean) => T) =>
      [0, 1].map(() => make(random, !namespace))
    const roleRef = () => ({
      kind: pick(random, [role.kind, 'ClusterRole']),
      name: pick(random, ['a', 'a', 'b', 'b', 'view', 'missing']),
    })
    return [
      ...['a', 'b'].map((name) => object(role, name, { rules: twice(randomRule) })),
      ...['x', 'y', 'z'].map((name) =>
        object(binding, name, { roleRef: roleRef(), subjects: twice(randomSubject) }),
      ),
    ]
  })
}

function randomQuestion(random: Random): Question {
  const home = pick(random, namespaces)
  const identity = random.chance(300)
    ? { user: `system:serviceaccount:${home}:ann`, groups: [`system:serviceaccounts:${home}`] }
    : { user: pick(random, users), groups: teams.filter(() => random.chance(200)) }
  const isUrl = random.chance(150)
  return {
    user: identity.user,
    groups: [...identity.groups, random.chance(10) ? 'system:masters' : 'system:authenticated'],
    verb: pick(random, verbs),
    group: pick(random, apiGroups),
    target: pick(random, isUrl ? urls : targets),
    namespace: isUrl ? '' : pick(random, ['', ...namespaces]),
    name: pick(random, ['', ...names]),
  }
}

let api: ApiFixture

beforeAll(() => {
  api = apiFixture()
  create(NAMESPACES, { metadata: { name: 'shop' } })
  createServiceAccount(api)
})

function create(ref: ResourceRef, object: object): void {
  const created = api.runTask(api.client.create(ref, object))
  if (!created.ok) throw new Error(created.error.message)
}

const send = (identity: Identity, request: ApiRequest) =>
  api.runTask(api.clientOf(0, identity).send<{ readonly message: string }>(request))

function isAllowedByReview({ user, groups, verb, group, target, namespace, name }: Question) {
  const [resource, subresource] = target.split('/')
  const attributes = target.startsWith('/')
    ? { nonResourceAttributes: { verb, path: target } }
    : { resourceAttributes: { verb, group, resource, subresource, namespace, name } }
  const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews'
  const body = { spec: { user, groups, ...attributes } }
  const response = api.runTask(api.client.send({ method: 'POST', path, body }))
  return (response.body as SubjectAccessReview).status.allowed
}

/** Returns the read that asks a question. Undefined if it isn't a read, or has no URL. */
function readFor({ verb, group, target, namespace, name }: Question): ApiRequest | undefined {
  if (target.startsWith('/')) return verb === 'get' ? { method: 'GET', path: target } : undefined
  const [resource = '', subresource] = target.split('/')
  const ref = { group, version: 'v1', resource, kind: '', namespaced: namespace !== '' }
  if (verb === 'get' && name) {
    return { method: 'GET', path: resourcePath(ref, { namespace, name, subresource }) }
  }
  if (verb !== 'list' || subresource) return undefined
  const query = { fieldSelector: name && `metadata.name=${name}` }
  return { method: 'GET', path: resourcePath(ref, { namespace }), query }
}

describe('RBAC', () => {
  it('AZ1 agrees with a reference on 5,000 random identities, verbs and resources', () => {
    const random = randomStream(1, 'rbac')
    const counts = { allowed: 0, reads: 0 }
    for (let round = 0; round < 20; round++) {
      const policy = randomPolicy(random)
      for (const [ref, object] of policy) create(ref, object)
      const objects = [...BOOTSTRAP_OBJECTS, ...policy.map(([, object]) => object)]
      for (let i = 0; i < 250; i++) {
        const question = randomQuestion(random)
        const expected = referenceAllows(objects, question)
        const read = readFor(question)
        const byRequest = read ? send(question, read).status !== 403 : expected
        if (isAllowedByReview(question) !== expected || byRequest !== expected) {
          expect.fail(`expected ${expected} for ${JSON.stringify(question)} in round ${round}`)
        }
        counts.allowed += Number(expected)
        counts.reads += Number(read !== undefined)
      }
      for (const [ref, { metadata }] of policy) api.runTask(api.client.delete(ref, metadata))
    }
    expect(counts.allowed).toBeGreaterThan(1000)
    expect(counts.allowed).toBeLessThan(4000)
    expect(counts.reads).toBeGreaterThan(1000)
  })

  it('AZ2 allows a request on a server whose cache has not received the binding yet', () => {
    const { sim, masters, client, clientOf, runTask } = apiFixture({ masters: 3 })
    const wasBehind = [1, 2].map((index) => {
      const late = masters[index] as Machine
      const setFault = (fault: LinkFault | undefined) =>
        sim.inject('test', () => {
          for (const from of masters) if (from !== late) sim.links.setFault(from, late, fault)
        })
      setFault({ extraLatencyMicros: millis(80) })
      const user = `user-${index}`
      const created = runTask(
        client.create(CLUSTERROLEBINDINGS, {
          metadata: { name: user },
          roleRef: { kind: 'ClusterRole', name: 'view' },
          subjects: [{ kind: 'User', name: user }],
        }),
      )
      const server = late.process('kube-apiserver')?.program.inspect?.() as ApiServerInspection
      expect(runTask(clientOf(index, { user, groups: [] }).list(PODS)).ok).toBe(true)
      setFault(undefined)
      return created.ok && server.cacheRevision < Number(created.value.metadata.resourceVersion)
    })
    // The server next to etcd's leader can't be behind.
    expect(wasBehind).toContain(true)
  })
})

describe('the Node authorizer', () => {
  const kubelet = { user: 'system:node:one', groups: ['system:nodes'] }

  beforeAll(() => {
    for (const nodeName of ['one', 'two']) {
      const envFrom = [{ secretRef: { name: nodeName } }]
      const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: nodeName } }]
      const spec = { nodeName, volumes, containers: [{ name: 'c', image: 'nginx', envFrom }] }
      create(PODS, { metadata: { name: nodeName, namespace: 'default' }, spec })
    }
  })

  const unrelated = "no relationship found between node 'one' and this object"
  it.each<[string, string | undefined, string?]>([
    ['namespaces/default/secrets/one', undefined],
    ['namespaces/default/secrets', undefined, 'metadata.name=one'],
    ['namespaces/default/persistentvolumeclaims/one', undefined],
    ['namespaces/default/pods/one', undefined],
    ['pods', undefined, 'spec.nodeName=one'],
    ['services', undefined],
    ['namespaces/default/secrets/two', unrelated],
    ['namespaces/shop/secrets/one', unrelated],
    ['namespaces/default/configmaps/one', unrelated],
    ['namespaces/default/pods/two', unrelated],
    ['namespaces/default/secrets', 'No Object name found'],
    ['pods', 'can only list/watch pods with spec.nodeName field selector', 'spec.nodeName=two'],
    ['nodes/two', "node 'one' cannot read 'two', only its own Node object"],
  ])('AZ4 answers a GET of %s with the refusal %s', (path, reason, fieldSelector = '') => {
    const request = { method: 'GET', path: `/api/v1/${path}`, query: { fieldSelector } } as const
    const { status, body } = send(kubelet, request)
    expect(status === 403 ? body.message?.split(': ').at(-1) : undefined).toBe(reason)
  })
})
