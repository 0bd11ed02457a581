import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Status } from '#engine/api/generated/meta-v1'
import type { KubeObject } from '#engine/api/object'
import { VALIDATINGPOLICIES } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

const apiVersion = 'admissionregistration.k8s.io/v1'

/** Creates a policy and a binding, both named after the test's namespace and limited to it. */
function bind(kind: 'Validating' | 'Mutating', spec: object, binding: object = {}): void {
  const metadata = { name: s.namespace }
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': s.namespace } }
  const resourceRules = [
    {
      apiGroups: ['apps'],
      apiVersions: ['v1'],
      operations: ['CREATE'],
      resources: ['deployments'],
    },
  ]
  const actions = kind === 'Validating' ? { validationActions: ['Deny'] } : {}
  for (const [suffix, fields] of [
    ['Policy', { matchConstraints: { namespaceSelector, resourceRules }, ...spec }],
    ['PolicyBinding', { policyName: s.namespace, ...actions, ...binding }],
  ] as const) {
    s.c.apply({
      apiVersion,
      kind: `${kind}Admission${suffix}`,
      metadata,
      spec: fields,
    } as KubeObject)
  }
  s.c.advance(seconds(1))
}

/** Creates a Deployment or ReplicaSet as a dry run, and returns the response's body. */
function create(resource: string, replicas: number): Status & KubeObject {
  const labels = { app: 'nginx' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } }
  const body = {
    metadata: { name: 'it' },
    spec: { replicas, selector: { matchLabels: labels }, template },
  }
  const path = `/apis/apps/v1/namespaces/${s.namespace}/${resource}`
  return s.send({ method: 'POST', path, query: { dryRun: 'All' }, body }).body as Status &
    KubeObject
}

/** Creates the CRD of a kind whose spec has the integer `replicas` and the map `tags`. */
function defineKind(kind: string): void {
  const plural = `${kind.toLowerCase()}s`
  const tags = { type: 'object', additionalProperties: { type: 'string' } }
  const spec = { type: 'object', properties: { replicas: { type: 'integer' }, tags } }
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
  s.c.apply({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.stable.example.com` },
    spec: {
      group: 'stable.example.com',
      scope: 'Cluster',
      names: { plural, kind },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  } as KubeObject)
  s.c.advance(seconds(5))
}

describe('[sig-api-machinery] ValidatingAdmissionPolicy', () => {
  const denied = (message: string) => ({
    reason: 'Invalid',
    message: expect.stringContaining(message),
  })
  const status = () => s.c.get(VALIDATINGPOLICIES, s.namespace)?.status

  it('should validate against a Deployment [Conformance]', () => {
    const messageExpression = "'wants replicas > 1, got ' + object.spec.replicas"
    const inNamespace = `namespaceObject.metadata.name == '${s.namespace}'`
    bind('Validating', {
      validations: [
        { expression: 'object.spec.replicas > 1', messageExpression },
        { expression: inNamespace },
      ],
    })
    expect(create('deployments', 1)).toMatchObject(
      denied('failed expression: object.spec.replicas > 1'),
    )
    expect(create('deployments', 2).kind).toBe('Deployment')
    expect(create('replicasets', 1).kind).toBe('ReplicaSet')
  })

  it('should allow expressions to refer variables. [Conformance]', () => {
    bind('Validating', {
      variables: [
        { name: 'replicas', expression: 'object.spec.replicas' },
        { name: 'oddReplicas', expression: 'variables.replicas % 2 == 1' },
      ],
      validations: [
        { expression: 'variables.replicas > 1' },
        { expression: 'variables.oddReplicas' },
      ],
    })
    expect(create('deployments', 1)).toMatchObject(denied('variables.replicas > 1'))
    expect(create('deployments', 2)).toMatchObject(denied('variables.oddReplicas'))
    expect(create('deployments', 3).kind).toBe('Deployment')
    expect(status()).toEqual({ observedGeneration: 1, typeChecking: {} })
  })

  it('should type check validation expressions, also against a custom kind of parameters', () => {
    defineKind('Limit')
    const limit = {
      apiVersion: 'stable.example.com/v1',
      kind: 'Limit',
      metadata: { name: 'few' },
      spec: { replicas: 2 },
    }
    expect(
      s.send({ method: 'POST', path: '/apis/stable.example.com/v1/limits', body: limit }).status,
    ).toBe(201)
    const validations = [
      { expression: 'object.spec.replicas <= params.spec.replicas', message: 'too many' },
      {
        expression: "true || object.spec.replicas > '1'",
        messageExpression: 'string(params.spec.max)',
      },
    ]
    const paramKind = { apiVersion: limit.apiVersion, kind: limit.kind }
    bind(
      'Validating',
      { paramKind, validations },
      { paramRef: { name: 'few', parameterNotFoundAction: 'Deny' } },
    )
    expect(create('deployments', 3)).toMatchObject(denied('too many'))
    expect(create('deployments', 2).kind).toBe('Deployment')
    const warning = (text: string) =>
      expect.stringContaining(`apps/v1, Kind=Deployment: ERROR: <input>:${text}`)
    expect(status()?.typeChecking?.expressionWarnings).toEqual([
      {
        fieldRef: 'spec.validations[1].expression',
        warning: warning("1:30: found no matching overload for '_>_' applied to '(int, string)'"),
      },
      {
        fieldRef: 'spec.validations[1].messageExpression',
        warning: warning("1:19: undefined field 'max'"),
      },
    ])
  })
})

describe('[sig-api-machinery] MutatingAdmissionPolicy', () => {
  const mutate = (expression: string) =>
    bind('Mutating', {
      reinvocationPolicy: 'Never',
      mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }],
    })

  it('should mutate a Deployment [Conformance]', () => {
    mutate('Object{spec: Object.spec{replicas: object.spec.replicas + 100}}')
    expect(create('deployments', 1)).toMatchObject({ spec: { replicas: 101 } })
    expect(create('replicasets', 1)).toMatchObject({ spec: { replicas: 1 } })
  })

  it("should merge into a custom object's map", () => {
    defineKind('Note')
    const rule = {
      apiGroups: ['stable.example.com'],
      apiVersions: ['v1'],
      operations: ['CREATE'],
      resources: ['notes'],
    }
    const expression = "Object{spec: Object.spec{tags: {'b': '2'}}}"
    bind('Mutating', {
      matchConstraints: { resourceRules: [rule] },
      reinvocationPolicy: 'Never',
      mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }],
    })
    const body = {
      apiVersion: 'stable.example.com/v1',
      kind: 'Note',
      metadata: { name: 'it' },
      spec: { tags: { a: '1' } },
    }
    const created = s.send({ method: 'POST', path: '/apis/stable.example.com/v1/notes', body })
    expect(created.body).toMatchObject({ spec: { tags: { a: '1', b: '2' } } })
  })

  it('should mutate a Deployment with annotations [Conformance]', () => {
    mutate(
      'Object{metadata: Object.metadata{annotations: {"my-foo-annotation": "myAnnotationValue"}}}',
    )
    expect(create('deployments', 1).metadata.annotations).toEqual({
      'my-foo-annotation': 'myAnnotationValue',
    })
  })
})
