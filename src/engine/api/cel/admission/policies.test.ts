import { describe, expect, it } from 'vitest'
import {
  type ClusterObjects,
  testAttributes,
  testContext,
  withoutWaiting,
} from '../../../../testing/fixtures/admission-fixture'
import type { Deployment } from '../../generated/apps-v1'
import { runMutating, runValidating } from '../../kinds/admission/chain'
import type { AdmissionContext } from '../../kinds/admission/context'
import {
  mutatingAdmissionPolicy,
  validatingAdmissionPolicy,
} from '../../kinds/admission/plugins/admission-policy'
import { invocationOf, type Webhook } from '../../kinds/admission/plugins/webhook/invocation'
import { fieldErrorText, Path } from '../../machinery/field'
import type { ResourceRef } from '../../object'
import {
  CONFIGMAPS,
  DEPLOYMENTS,
  VALIDATINGPOLICYBINDINGS,
  VALIDATINGWEBHOOKCONFIGURATIONS,
} from '../../resources'
import { cel } from '../cel'

const containers = [{ name: 'app', image: 'nginx' }]
const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: { replicas: 3, selector: {}, template: { spec: { containers } } },
}
const request = testAttributes(DEPLOYMENTS, { object: deployment })
const rule = {
  apiGroups: ['apps'],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['deployments'],
}
const matchConstraints = { resourceRules: [rule] }
const limit = (name: string, max: string) => ({
  metadata: { name, namespace: 'default', labels: { limit: 'yes' } },
  data: { max },
})

const contextOf = (objects: ClusterObjects, overrides: Partial<AdmissionContext> = {}) =>
  testContext(
    { configmaps: [limit('strict', '1'), limit('tight', '2'), limit('wide', '5')], ...objects },
    {
      cel: () => cel,
      resourceOfKind: (_, kind) => (kind === 'ConfigMap' ? CONFIGMAPS : undefined),
      *fromStored(object) {
        yield* []
        return { ok: true, object }
      },
      ...overrides,
    },
  )

describe('ValidatingAdmissionPolicy', () => {
  /** Returns the denial, or else the warnings. */
  function admit(
    spec: object,
    binding: object = {},
    overrides: Partial<AdmissionContext> = {},
  ): string {
    const policy = { metadata: { name: 'p' }, spec: { matchConstraints, ...spec } }
    const bound = {
      metadata: { name: 'b' },
      spec: { policyName: 'p', validationActions: ['Deny'], ...binding },
    }
    const context = contextOf(
      { validatingadmissionpolicies: [policy], validatingadmissionpolicybindings: [bound] },
      overrides,
    )
    const status = withoutWaiting(
      runValidating([validatingAdmissionPolicy], request, context),
    )?.status
    const text = status ? `${status.code} ${status.message}` : context.warnings.join('\n')
    return text.replace(/deployments.* denied request: |Validation failed for .*?: /g, '')
  }
  const checks = (expression: string, more: object = {}) => ({
    validations: [{ expression, ...more }],
  })
  const never = checks('false')
  const broken = checks('object.nope == 1')
  const withParams = {
    paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
    ...checks('object.spec.replicas <= int(params.data.max)', {
      messageExpression: 'string(params.metadata.name)',
    }),
  }
  const conditions = (...expressions: string[]) => ({
    ...never,
    matchConditions: expressions.map((expression) => ({ name: 'c', expression })),
  })
  const nope = "expression 'object.nope == 1' resulted in error: no such key: nope"
  const costly = { expression: "['a', 'b'].all(verb, authorizer.path('/').check(verb).allowed())" }

  it.each<[string, object, object, string]>([
    ['denies with 422', never, {}, '422 failed expression: false'],
    ['uses the reason', checks('false', { reason: 'Forbidden', message: 'no' }), {}, '403 no'],
    [
      'falls back to the message',
      checks('false', { message: 'no', messageExpression: "''" }),
      {},
      '422 no',
    ],
    ['needs its binding', never, { policyName: 'other' }, ''],
    ['warns', never, { validationActions: ['Warn'] }, 'failed expression: false'],
    ['allows what it only audits', never, { validationActions: ['Audit'] }, ''],
    ['obeys exclusions', never, { matchResources: { excludeResourceRules: [rule] } }, ''],
    [
      'obeys selectors',
      never,
      { matchResources: { objectSelector: { matchLabels: { a: 'b' } } } },
      '',
    ],
    ['fails closed', broken, {}, `422 ${nope}`],
    ['ignores an error if asked to', { ...broken, failurePolicy: 'Ignore' }, {}, ''],
    [
      'fails on a broken match condition',
      conditions('object.nope == 1', 'true'),
      {},
      `422 ${nope}`,
    ],
    [
      'prefers a false match condition to an error',
      conditions('object.nope == 1', 'false'),
      {},
      '',
    ],
    ['reads a parameter', withParams, { paramRef: { name: 'tight' } }, '422 tight'],
    [
      'runs once for each selected parameter',
      withParams,
      { validationActions: ['Warn'], paramRef: { selector: { matchLabels: { limit: 'yes' } } } },
      'strict\ntight',
    ],
    [
      'may allow without a parameter',
      withParams,
      { paramRef: { name: 'x', parameterNotFoundAction: 'Allow' } },
      '',
    ],
    [
      'denies without a parameter, even if it only warns',
      withParams,
      { validationActions: ['Warn'], paramRef: { name: 'x', parameterNotFoundAction: 'Deny' } },
      '422 failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction',
    ],
    [
      'denies if the kind of its parameters is not served',
      { ...never, paramKind: { apiVersion: 'a.b/v1', kind: 'C' } },
      {},
      "422 failed to configure policy: failed to find resource referenced by paramKind: 'a.b/v1, Kind=C'",
    ],
    [
      'has a cost budget',
      { validations: Array(16).fill(costly) },
      {},
      '422 validation failed due to running out of cost budget, no further validation rules will be run',
    ],
  ])('%s', (_, spec, binding, expected) => {
    expect(admit(spec, binding)).toBe(expected)
  })

  it('asks the authorizer about the user, or about a ServiceAccount', () => {
    const authorize: AdmissionContext['authorize'] = ({ user }, { verb, resource, name }) => ({
      allowed: true,
      reason: `${user} ${verb} ${resource} ${name}`,
    })
    const own =
      "authorizer.requestResource.check('delete').reason() == 'jane delete deployments web'"
    const other =
      "authorizer.serviceAccount('a', 'b').group('').resource('pods').check('get').reason() == 'system:serviceaccount:a:b get pods '"
    expect(admit(checks(`${own} && ${other}`), {}, { authorize })).toBe('')
  })

  it('applies to webhook configurations, but not to its own bindings', () => {
    const handles = (resource: ResourceRef) =>
      validatingAdmissionPolicy.handles(testAttributes(resource))
    expect([VALIDATINGWEBHOOKCONFIGURATIONS, VALIDATINGPOLICYBINDINGS].map(handles)).toEqual([
      true,
      false,
    ])
  })

  it('does not load CEL unless a rule matches', () => {
    const elsewhere = {
      matchConstraints: { resourceRules: [{ ...rule, resources: ['daemonsets'] }] },
    }
    expect(admit({ ...never, ...elsewhere }, {}, { cel: () => expect.unreachable() })).toBe('')
  })

  it('reports compile errors by field', () => {
    const spec = {
      variables: [
        { name: 'a', expression: 'variables.b' },
        { name: 'b', expression: '1' },
      ],
      validations: [{ expression: 'object.spec.paused', messageExpression: 'variables.b' }],
    }
    expect(cel.compileErrors(spec, Path.of('spec')).map(fieldErrorText)).toEqual([
      expect.stringMatching(/^spec\.variables\[0\]\.expression: .*undefined field 'b'/),
      'spec.validations[0].expression: Invalid value: "object.spec.paused": must evaluate to bool but got dyn',
      'spec.validations[0].messageExpression: Invalid value: "variables.b": must evaluate to string but got int',
    ])
  })
})

describe('MutatingAdmissionPolicy', () => {
  /** Returns the mutated spec, or the denial. */
  function mutate(...specs: readonly object[]): Deployment['spec'] | string | undefined {
    const context = contextOf({
      mutatingadmissionpolicies: specs.map((spec, i) => ({
        metadata: { name: `p${i}` },
        spec: { matchConstraints, ...spec },
      })),
      mutatingadmissionpolicybindings: specs.map((_, i) => ({
        metadata: { name: `b${i}` },
        spec: { policyName: `p${i}` },
      })),
    })
    const result = withoutWaiting(runMutating([mutatingAdmissionPolicy], request, context))
    return result.ok ? (result.object as Deployment).spec : result.status.message
  }
  const apply = (fields: string) => ({
    mutations: [{ applyConfiguration: { expression: `Object{spec: Object.spec{${fields}}}` } }],
  })
  const patch = (...operations: string[]) => ({
    mutations: [
      { jsonPatch: { expression: `[${operations.map((fields) => `JSONPatch{${fields}}`)}]` } },
    ],
  })
  const container = (fields: string) =>
    apply(
      `template: Object.spec.template{spec: Object.spec.template.spec{containers: [Object.spec.template.spec.containers{${fields}}]}}`,
    )
  const setReplicas = "op: 'replace', path: '/spec/replicas', value: 9"

  it('merges a list by its keys, and applies the defaults', () => {
    const side = { name: 'side', imagePullPolicy: 'IfNotPresent' }
    expect(mutate(container("name: 'side', image: 'busybox:1'"))).toMatchObject({
      template: { spec: { containers: [{ name: 'app' }, side] } },
    })
  })

  it('applies a JSON patch unless its test fails', () => {
    const test = (value: number) => `op: 'test', path: '/spec/replicas', value: ${value}`
    expect(mutate(patch(test(3), setReplicas))).toMatchObject({ replicas: 9 })
    expect(mutate(patch(setReplicas, test(3)))).toMatchObject({ replicas: 3 })
  })

  it('reinvokes a policy only if it asks for that', () => {
    const follow = apply('minReadySeconds: object.spec.replicas')
    expect(mutate(follow, patch(setReplicas))).toMatchObject({ minReadySeconds: 3 })
    const reinvoked = { ...follow, reinvocationPolicy: 'IfNeeded' }
    expect(mutate(reinvoked, patch(setReplicas))).toMatchObject({ minReadySeconds: 9 })
  })

  it.each([
    [apply('nope: 1'), '.spec.nope: field not declared in schema'],
    [apply("replicas: 'a'"), '.spec.replicas: expected numeric (int or float), got string'],
    [
      apply('template: Object.template{}'),
      'unexpected type name "Object.template", expected "Object.spec.template"',
    ],
    [
      container("name: 'app', args: ['a']"),
      'may not mutate atomic arrays, maps or structs: .spec.template.spec.containers[0].args',
    ],
    [
      patch("op: 'add', path: '/metadata/labels/a', value: 'b'"),
      'JSON Patch: add operation does not apply',
    ],
  ])('applies its failurePolicy to error %#', (spec, message) => {
    expect(mutate(spec)).toContain("policy 'p0' with binding 'b0' denied request: ")
    expect(mutate(spec)).toContain(message)
    expect(mutate({ ...spec, failurePolicy: 'Ignore' })).toBe(deployment.spec)
  })
})

it.each([
  ['object.spec.replicas == 3', 'Fail', true],
  ['object.spec.replicas == 4', 'Fail', undefined],
  ['object.nope == 1', 'Fail', false],
  ['object.nope == 1', 'Ignore', undefined],
])(
  "applies a webhook's match condition %s with failurePolicy %s",
  (expression, failurePolicy, ok) => {
    const matchConditions = [{ name: 'c', expression }]
    const webhook = { rules: [rule], failurePolicy, matchConditions } as unknown as Webhook
    expect(withoutWaiting(invocationOf(webhook, request, contextOf({})))?.ok).toBe(ok)
  },
)
