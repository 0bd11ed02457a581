// Ports of the AdmissionWebhook tests in Kubernetes' conformance suite.
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { MutatingWebhook } from '#engine/api/generated/admissionregistration-v1'
import type { ConfigMap, Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { seconds } from '#engine/sim/time'
import {
  deployWebhookServer,
  webhookConfiguration,
  webhookFor,
} from '../../fixtures/admission-webhooks'
import { workstationAt } from '../../workstation/workstation'
import { Suite } from './suite'

const s = new Suite()
deployWebhookServer(s.c)

type Phase = 'Mutating' | 'Validating'
const phases = ['Mutating', 'Validating'] as const
const configurations = (phase: Phase) =>
  `/apis/admissionregistration.k8s.io/v1/${phase.toLowerCase()}webhookconfigurations`
const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'

function send(request: ApiRequest): ApiResponse {
  const response = s.send(request)
  s.c.advance(seconds(1) / 10)
  return response
}
const post = (path: string, body: object) => send({ method: 'POST', path, body })
const remove = (path: string) => send({ method: 'DELETE', path })
const patch = (path: string, body: object) => {
  const contentType = `application/${Array.isArray(body) ? 'json' : 'merge'}-patch+json`
  return send({ method: 'PATCH', path, contentType, body })
}
const removeAll = (phase: Phase) =>
  send({ method: 'DELETE', path: configurations(phase), query: { labelSelector: 'test=webhook' } })
const messageOf = ({ body }: ApiResponse) => (body as { readonly message?: string }).message
const dataOf = ({ body }: ApiResponse) => (body as ConfigMap).data

/** Registers webhooks for the test's namespace. */
function register(phase: Phase, webhooks: readonly MutatingWebhook[], name = 'test'): ApiResponse {
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': s.namespace } }
  const scoped = webhooks.map((webhook) => ({ ...webhook, namespaceSelector }))
  return post(configurations(phase), webhookConfiguration(phase, name, scoped))
}

const disallowed = { 'webhook-e2e-test': 'webhook-disallow' }
const start = { 'mutation-start': 'yes' }
const stage1 = { ...start, 'mutation-stage-1': 'yes' }
const stage2 = { ...stage1, 'mutation-stage-2': 'yes' }

const createConfigMap = (name: string, data: object) =>
  post(s.path('configmaps'), { metadata: { name }, data })
const createPod = (metadata: object, name = 'main') =>
  post(s.path('pods'), { metadata, spec: { containers: [{ name, image: 'nginx' }] } })
const twoStages = (path: string, rule: string) =>
  [1, 2].map((stage) => webhookFor(path, rule, { name: `stage-${stage}.example.com` }))
const withoutCa = (fields: Partial<MutatingWebhook>): MutatingWebhook => {
  const webhook = webhookFor('/configmaps', 'CREATE configmaps', fields)
  return { ...webhook, clientConfig: { service: webhook.clientConfig.service } }
}

/** The webhook of each phase that acts on a ConfigMap, and a test of whether it was called. */
const configMapHooks = {
  Mutating: {
    webhook: webhookFor('/mutating-configmaps', 'CREATE configmaps'),
    isCalled: (name: string) => 'mutation-stage-1' in (dataOf(createConfigMap(name, start)) ?? {}),
  },
  Validating: {
    webhook: webhookFor('/configmaps', 'CREATE configmaps'),
    isCalled: (name: string) => createConfigMap(name, disallowed).status === 400,
  },
}

beforeEach(() => s.beginTest())
afterEach(() => phases.forEach(removeAll))

describe('admission webhooks', () => {
  it('deny pod and configmap creation', () => {
    register('Validating', [
      webhookFor('/pods', 'CREATE pods'),
      webhookFor('/configmaps', 'CREATE,UPDATE,DELETE configmaps'),
      withoutCa({ name: 'fail-open.example.com', failurePolicy: 'Ignore' }),
    ])
    expect(messageOf(createPod({ name: 'a', labels: disallowed }, 'webhook-disallow'))).toBe(
      'admission webhook "pods.example.com" denied the request: the pod contains unwanted label; the pod contains unwanted container name;',
    )
    const hanging = createPod({ name: 'b', labels: { 'webhook-e2e-test': 'wait-forever' } })
    expect(messageOf(hanging)).toMatch(/failed calling webhook .*: context deadline exceeded$/)
    expect(s.has('b')).toBe(false)

    const denial = 'the configmap contains unwanted key and value'
    expect(messageOf(createConfigMap('a', disallowed))).toContain(denial)
    const admitted = createConfigMap('b', { admit: 'this' }).body as ConfigMap
    const path = s.path('configmaps', 'b')
    const body = { ...admitted, data: disallowed }
    expect(messageOf(send({ method: 'PUT', path, body }))).toContain(denial)
    expect(messageOf(patch(path, { data: disallowed }))).toContain(denial)
    patch(path, { data: { 'webhook-e2e-test': 'webhook-nondeletable' } })
    expect(messageOf(remove(path))).toContain('the configmap cannot be deleted')
    const elsewhere = { metadata: { name: 'a' }, data: disallowed }
    expect(post('/api/v1/namespaces/default/configmaps', elsewhere).status).toBe(201)
  })

  it('deny attaching to a pod', () => {
    s.start('to-be-attached-pod', { containers: [{ name: 'container1', args: ['pause'] }] })
    register('Validating', [webhookFor('/pods/attach', 'CONNECT pods/attach')])
    const line = `kubectl attach -n ${s.namespace} to-be-attached-pod -i -c=container1`
    expect(workstationAt(s.c).type(line).stderr).toContain(
      "attaching to pod 'to-be-attached-pod' is not allowed",
    )
  })

  it('reject operations unconditionally if they fail closed', () => {
    register('Validating', [withoutCa({ failurePolicy: 'Fail' })])
    expect(createConfigMap('a', {}).body).toMatchObject({
      reason: 'InternalError',
      message: expect.stringMatching(/x509: certificate signed by unknown authority$/),
    })
  })

  it('mutate a configmap, one after another', () => {
    register('Mutating', twoStages('/mutating-configmaps', 'CREATE configmaps'))
    expect(dataOf(createConfigMap('a', start))).toEqual(stage2)
  })

  it('mutate a pod, and defaults apply afterwards', () => {
    register('Mutating', [webhookFor('/mutating-pods', 'CREATE pods')])
    const { spec } = createPod({ name: 'webhook-to-be-mutated' }).body as Pod
    expect(spec.initContainers).toMatchObject([
      {
        name: 'webhook-added-init-container',
        terminationMessagePolicy: 'File',
        volumeMounts: spec.containers[0]?.volumeMounts,
      },
    ])
  })

  it('can neither mutate webhook configurations nor prevent their deletion', () => {
    const everything = '*.admissionregistration.k8s.io'
    register('Validating', [webhookFor('/always-deny', `DELETE ${everything}`)])
    register('Mutating', [webhookFor('/add-label', `CREATE ${everything}`)])
    for (const phase of phases) {
      const { metadata } = register(phase, [], 'dummy').body as KubeObject
      expect(metadata.labels).toEqual({ test: 'webhook' })
      expect(remove(`${configurations(phase)}/dummy`).status).toBe(200)
    }
  })

  it('honor their timeout', () => {
    const attempt = (name: string, fields: Partial<MutatingWebhook>) => {
      removeAll('Validating')
      register('Validating', [webhookFor('/always-allow-delay-5s', 'CREATE configmaps', fields)])
      return createConfigMap(name, {})
    }
    expect(messageOf(attempt('a', { timeoutSeconds: 1 }))).toContain(
      '/always-allow-delay-5s?timeout=1s": context deadline exceeded',
    )
    expect(attempt('b', { timeoutSeconds: 1, failurePolicy: 'Ignore' }).status).toBe(201)
    expect(attempt('c', {}).status).toBe(201)
  })

  it("mutate everything except 'skip-me' configmaps", () => {
    const matchConditions = [{ name: 'skip-me', expression: "object.metadata.name != 'skip-me'" }]
    register('Mutating', [{ ...configMapHooks.Mutating.webhook, matchConditions }])
    expect(dataOf(createConfigMap('other', start))).toEqual(stage1)
    expect(dataOf(createConfigMap('skip-me', start))).toEqual(start)
  })
})

describe.each(phases)('%sWebhookConfigurations', (phase) => {
  const { webhook, isCalled } = configMapHooks[phase]

  it('can be patched and updated', () => {
    const created = register(phase, [webhook]).body as KubeObject
    const path = `${configurations(phase)}/test`
    expect(isCalled('a')).toBe(true)
    const rules = [{ ...webhook.rules?.[0], operations: ['UPDATE'] }]
    send({ method: 'PUT', path, body: { ...created, webhooks: [{ ...webhook, rules }] } })
    expect(isCalled('b')).toBe(false)
    patch(path, [{ op: 'replace', path: '/webhooks/0/rules/0/operations', value: ['CREATE'] }])
    expect(isCalled('c')).toBe(true)
  })

  it('can be listed, and deleted as a collection', () => {
    for (let i = 0; i < 10; i++) register(phase, [webhook], `test-${i}`)
    expect((s.get(configurations(phase)).body as { readonly items: [] }).items).toHaveLength(10)
    expect(isCalled('a')).toBe(true)
    removeAll(phase)
    expect(isCalled('b')).toBe(false)
  })

  it('are rejected if a match condition is invalid', () => {
    const matchConditions = [{ name: 'invalid-expression-1', expression: '... [] bad expression' }]
    expect(messageOf(register(phase, [{ ...webhook, matchConditions }]))).toContain(
      'compilation failed',
    )
  })
})

describe('admission webhooks and custom resources', () => {
  const anything = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
  const group = () => `${s.namespace}.example.com`
  const widgets = (version = 'v1') =>
    `/apis/${group()}/${version}/namespaces/${s.namespace}/widgets`

  function define(schema: object = anything, labels = {}): ApiResponse {
    const versions = ['v1', 'v2'].map((name) => ({
      name,
      served: true,
      storage: name === 'v1',
      schema: { openAPIV3Schema: schema },
    }))
    const names = { plural: 'widgets', kind: 'Widget' }
    const spec = { group: group(), scope: 'Namespaced', names, versions }
    const response = post(definitions, { metadata: { name: `widgets.${group()}`, labels }, spec })
    s.c.advance(seconds(3))
    return response
  }

  const createWidget = (name: string, data: object) =>
    post(widgets(), { apiVersion: `${group()}/v1`, kind: 'Widget', metadata: { name }, data })
  const registerStages = () =>
    register('Mutating', twoStages('/mutating-custom-resource', `CREATE,UPDATE widgets.${group()}`))

  it('deny the creation of a CRD', () => {
    const rule = 'CREATE customresourcedefinitions.apiextensions.k8s.io'
    register('Validating', [webhookFor('/crd', rule)])
    expect(messageOf(define(anything, disallowed))).toContain('the crd contains unwanted label')
  })

  it('deny creation, update and deletion', () => {
    define()
    const rule = `CREATE,UPDATE,DELETE widgets.${group()}`
    register('Validating', [webhookFor('/custom-resource', rule)])
    const denial = 'the custom resource contains unwanted data'
    expect(messageOf(createWidget('a', disallowed))).toContain(denial)
    createWidget('b', { 'webhook-e2e-test': 'webhook-nondeletable' })
    const path = `${widgets()}/b`
    expect(messageOf(patch(path, { data: disallowed }))).toContain(denial)
    expect(messageOf(remove(path))).toContain('the custom resource cannot be deleted')
    patch(path, { data: { 'webhook-e2e-test': 'webhook-allow' } })
    expect(remove(path).status).toBe(200)
  })

  it('mutate an object, also after its stored version has changed', () => {
    define()
    registerStages()
    expect(dataOf(createWidget('a', start))).toEqual(stage2)
    patch(`${definitions}/widgets.${group()}`, [
      { op: 'replace', path: '/spec/versions/0/storage', value: false },
      { op: 'replace', path: '/spec/versions/1/storage', value: true },
    ])
    const patched = patch(`${widgets('v2')}/a`, [{ op: 'add', path: '/data', value: start }])
    expect(patched.body).toMatchObject({ apiVersion: `${group()}/v2`, data: stage2 })
  })

  it('have their changes pruned', () => {
    const properties = Object.fromEntries(
      Object.keys(stage1).map((key) => [key, { type: 'string' }]),
    )
    define({ type: 'object', properties: { data: { type: 'object', properties } } })
    registerStages()
    expect(dataOf(createWidget('a', start))).toEqual(stage1)
  })
})
