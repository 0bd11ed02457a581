import { describe, expect, it } from 'vitest'
import {
  testAttributes,
  testContext,
  withoutWaiting,
} from '../../../../../../testing/fixtures/admission-fixture'
import { encodeBase64 } from '../../../../../std/base64'
import type { ConfigMap, Pod } from '../../../../generated/core-v1'
import type { KubeObject, ResourceRef } from '../../../../object'
import { CONFIGMAPS, EVENTS, PODS, SERIES_EVENTS } from '../../../../resources'
import { admitCreate } from '../../../pipeline'
import { admissionChain } from '../../all-plugins'
import type { AdmissionContext } from '../../context'
import { matchRules } from '../../matching'
import type { AdmissionReview } from './admission-review'
import type { Webhook } from './invocation'

/** A webhook whose server returns the fields of an AdmissionResponse for an object. */
type Hook = Partial<Webhook> & { respond(object: KubeObject): object }

const everything = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] }
const account = { metadata: { name: 'default', namespace: 'default' } }

const adding = (path: string, value: unknown) => ({
  allowed: true,
  patchType: 'JSONPatch',
  patch: encodeBase64(JSON.stringify([{ op: 'add', path, value }])),
})

/** Creates an object with mutating webhooks, which are named after their position. */
function create(hooks: readonly Hook[], resource: ResourceRef = CONFIGMAPS, fields: object = {}) {
  const webhooks = hooks.map((hook, i) => ({
    name: `${i}`,
    clientConfig: { url: `${i}` },
    admissionReviewVersions: ['v1'],
    rules: [everything],
    ...hook,
  }))
  const calls: string[] = []
  // biome-ignore lint/correctness/useYield: these webhooks respond at once
  const postToWebhook: AdmissionContext['postToWebhook'] = function* ({ url = '' }, review) {
    const { request, ...typeMeta } = review as AdmissionReview
    calls.push(url)
    const response = { uid: 'uid', ...hooks[Number(url)]?.respond(request.object as KubeObject) }
    return { ok: true, body: { ...typeMeta, response } }
  }
  const objects = {
    namespaces: [{ metadata: { name: 'default' } }],
    serviceaccounts: [account],
    mutatingwebhookconfigurations: [{ metadata: { name: 'hooks' }, webhooks }],
  }
  const context = testContext(objects, { postToWebhook, newUid: () => 'uid' })
  const attributes = testAttributes(resource)
  const body = { metadata: { name: 'a', labels: { app: 'a' } }, ...fields }
  const write = { attributes, body, phases: admissionChain().phasesFor(attributes) }
  const system = { now: '2026-01-01T00:00:00Z', uid: 'a', nameSource: () => context.randomInt }
  const result = withoutWaiting(admitCreate({ ...write, ...system, allocator: undefined }, context))
  return {
    calls,
    warnings: context.warnings,
    object: result.ok ? result.object : undefined,
    error: result.ok ? undefined : `${result.status.code} ${result.status.message}`,
  }
}

describe('a mutating webhook', () => {
  it('AD1: runs a second time only with IfNeeded, and only after a later change', () => {
    const label = (key: string) => () => adding(`/metadata/labels/${key}`, 'yes')
    const again = { reinvocationPolicy: 'IfNeeded' }
    const hooks = [
      { ...again, respond: label('a') },
      { respond: label('b') },
      { ...again, respond: label('c') },
    ]
    expect(create(hooks).calls).toEqual(['0', '1', '2', '0'])
  })

  it('AD1: patches the serialized object, and its result is validated', () => {
    const spec = { containers: [{ name: 'c', image: 'nginx' }] }
    const limit = (cpu: string) => ({
      respond: () => adding('/spec/containers/0/resources/limits', { cpu }),
    })
    const pod = create([limit('1')], PODS, { spec }).object as Pod
    expect(pod.spec.containers[0]?.resources?.requests).toEqual({ cpu: '1' })
    expect(create([limit('-1')], PODS, { spec }).error).toMatch(/^422 Pod "a" is invalid/)
  })

  it('is called for every pod of a template that is already in the template cache', () => {
    const spec = { containers: [{ name: 'c', image: 'nginx' }] }
    create([], PODS, { spec })
    for (const hostname of ['one', 'two']) {
      const { object } = create([{ respond: () => adding('/spec/hostname', hostname) }], PODS, {
        spec,
      })
      expect((object as Pod).spec.hostname).toBe(hostname)
    }
    expect((create([], PODS, { spec }).object as Pod).spec.hostname).toBeUndefined()
  })

  it.each([
    [{ allowed: false }, '400 admission webhook "0" denied the request without explanation'],
    [{ status: { code: 403, message: 'no' } }, '403 admission webhook "0" denied the request: no'],
    [{ allowed: true, uid: 'other' }, 'expected response.uid="uid", got "other"'],
    [{ allowed: 'yes' }, 'json: cannot unmarshal string into Go struct field'],
    [{ allowed: true, patch: 'W10=' }, 'returned response.patch but not response.patchType'],
    [{ ...adding('/a', 1), patch: 'e30=' }, 'received undecodable patch in webhook response'],
    [adding('/no/such/path', 1), '500 Internal error occurred: add operation does not apply'],
    [adding('/data', 1), '500 Internal error occurred: '],
    [adding('/metadata/namespace', 'other'), '400 the namespace of the provided object'],
  ])('that responds with %j fails the request', (response, error) => {
    expect(create([{ respond: () => response }]).error).toContain(error)
  })

  it('AD3: with failurePolicy Ignore can still deny and warn', () => {
    const ignoring = (response: object) =>
      create([{ failurePolicy: 'Ignore', respond: () => response }])
    expect(ignoring({ uid: 'other' }).error).toBeUndefined()
    expect(ignoring({ warnings: ['careful'] })).toMatchObject({
      error: expect.stringContaining('denied the request'),
      warnings: ['careful'],
    })
  })

  it('needs neither a uid nor a patchType with AdmissionReview v1beta1', () => {
    const respond = () => ({ ...adding('/data', { a: 'b' }), uid: '', patchType: undefined })
    const { object } = create([{ admissionReviewVersions: ['v2', 'v1beta1'], respond }])
    expect((object as ConfigMap).data).toEqual({ a: 'b' })
  })
})

describe('a rule', () => {
  it.each([
    [{ resources: ['*'] }, '', true],
    [{ resources: ['*'] }, 'status', false],
    [{ resources: ['pods/*'] }, '', true],
    [{ resources: ['*/status'] }, 'status', true],
    [{ resources: ['*/status'] }, 'exec', false],
    [{ scope: 'Cluster' }, '', false],
    [{ operations: ['UPDATE'] }, '', false],
  ])('AD2: with %j and the subresource "%s" of a pod matches: %s', (rule, subresource, matches) => {
    const rules = [{ ...everything, ...rule }]
    const found = matchRules({ rules }, testAttributes(PODS, { subresource }), testContext({}))
    expect(found).toBe(matches ? PODS : undefined)
  })

  it('AD2: matches another version of the resource, unless matchPolicy is Exact', () => {
    const rules = [{ ...everything, apiGroups: [''] }]
    const context = testContext({}, { equivalentResources: () => [EVENTS] })
    const match = (matchPolicy: string) =>
      matchRules({ rules, matchPolicy }, testAttributes(SERIES_EVENTS), context)
    expect([match('Equivalent'), match('Exact')]).toEqual([EVENTS, undefined])
  })
})
