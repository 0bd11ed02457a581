import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { gatewayGroup } from '#engine/api/gateway-group'
import { API_GROUPS } from '#engine/api/machinery/discovery'
import { decodeBody } from '#engine/api/schema/decode'
import { everyField } from './every-field'
import { type DecodedResponse, encodeProtobuf, PROTOBUF, ProtobufClient } from './protobuf-client'
import {
  type ClientSample,
  collectionOf,
  hasSubresource,
  type JsonObject,
  resourceOf,
  samples,
  splitVersion,
} from './samples'
import { type ServedTestCluster, serveCluster } from './served-cluster'

const json = 'application/json'
let cluster: ServedTestCluster
let client: ProtobufClient

beforeAll(async () => {
  cluster = await serveCluster()
  client = new ProtobufClient(cluster.port)
})

afterAll(() => cluster.close())

it('has a sample of every kind that can be created and stored', () => {
  // In real clusters the Gateway API kinds are custom resources, which support only JSON.
  const groups = API_GROUPS.filter(({ name }) => name !== gatewayGroup)
  const storedKinds = groups.flatMap(({ name, versions }) =>
    versions.flatMap(({ version, resources }) =>
      resources
        .filter(({ verbs }) => verbs.includes('create') && verbs.includes('get'))
        .map(({ kind }) => `${name === '' ? version : `${name}/${version}`} ${kind}`),
    ),
  )
  expect(samples.map(([name]) => name).sort()).toEqual(storedKinds.sort())
})

/** Fields that the server generates for each request: IDs, timestamps and allocated addresses. */
const generatedFields = new Set([
  'uid',
  'creationTimestamp',
  'lastPhaseTransitionTime',
  'lastTransitionTime',
  'clusterIP',
  'clusterIPs',
])

function omitGeneratedFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(omitGeneratedFields)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([key]) => !generatedFields.has(key))
  return Object.fromEntries(entries.map(([key, item]) => [key, omitGeneratedFields(item)]))
}

/** Normalizes an object's quantities and times, as decoding into Go types does. */
function normalize(object: ClientSample): JsonObject {
  const decoded = decodeBody({
    body: object,
    ...splitVersion(object.apiVersion),
    kind: object.kind,
  })
  return (decoded.ok ? decoded.object : object) as JsonObject
}

/** Sends a request once in JSON and once in protobuf, and expects the same response. */
async function sendInBothFormats(
  method: string,
  path: string,
  object?: JsonObject,
): Promise<DecodedResponse> {
  const text = await client.send({
    method,
    path,
    type: json,
    accept: json,
    ...(object && { body: JSON.stringify(object) }),
  })
  const binary = await client.send({
    method,
    path,
    ...(object && { body: encodeProtobuf(normalize(object as ClientSample)) }),
  })
  expect({ ...binary, object: omitGeneratedFields(binary.object) }).toEqual({
    ...text,
    object: omitGeneratedFields(text.object),
  })
  return binary
}

/**
 * Reads a path in JSON and in protobuf, and expects the same object. Retries if a controller wrote
 * between the two reads.
 */
async function readInBothFormats(path: string): Promise<JsonObject> {
  const versionsOf = (object: JsonObject) =>
    ((object.items ?? [object]) as JsonObject[]).map(
      ({ metadata }) => (metadata as JsonObject).resourceVersion,
    )
  for (let attempt = 1; ; attempt++) {
    const binary = await client.send({ method: 'GET', path })
    const text = await client.send({ method: 'GET', path, accept: json })
    expect(binary.status).toBe(200)
    const isSameVersion = `${versionsOf(binary.object)}` === `${versionsOf(text.object)}`
    if (!isSameVersion && attempt < 50) continue
    const metadata = binary.object.items ? {} : binary.object.metadata
    expect({ ...binary.object, metadata }).toEqual({ ...text.object, metadata })
    return binary.object
  }
}

describe('a protobuf client', () => {
  it.concurrent.for(samples)('performs every operation on %s', async ([, sample], { expect }) => {
    const collection = collectionOf(sample)
    const path = `${collection}/${sample.metadata.name}`
    const { object } = await sendInBothFormats('POST', `${collection}?dryRun=All`, sample)
    expect(object).toMatchObject({ kind: sample.kind })
    const body = encodeProtobuf(object)
    expect(await client.send({ method: 'POST', path: collection, body })).toMatchObject({
      status: 201,
    })
    await readInBothFormats(path)
    const selector = `fieldSelector=metadata.name%3D${sample.metadata.name}`
    expect((await readInBothFormats(`${collection}?${selector}`)).items).toHaveLength(1)
    const event = await client.firstEvent(`${collection}?watch=1&${selector}`)
    expect(event).toMatchObject({ type: 'ADDED', object: { kind: sample.kind } })

    const labeled = await client.update(path, (old) => {
      return { ...old, metadata: { ...(old.metadata as JsonObject), labels: { by: 'put' } } }
    })
    expect(labeled).toMatchObject({ status: 200, object: { metadata: { labels: { by: 'put' } } } })
    for (const type of ['merge-patch', 'strategic-merge-patch', 'json-patch']) {
      const patch =
        type === 'json-patch'
          ? [{ op: 'replace', path: '/metadata/labels/by', value: type }]
          : { metadata: { labels: { by: type } } }
      const call = { method: 'PATCH', path, type: `application/${type}+json` }
      const patched = await client.send({ ...call, body: JSON.stringify(patch) })
      expect(patched).toMatchObject({ status: 200, object: { metadata: { labels: { by: type } } } })
    }
    const apply = {
      type: 'application/apply-patch+yaml',
      body: stringify(sample, { version: '1.1' }),
    }
    const query = 'fieldManager=test&force=true'
    const applied = await client.send({ method: 'PATCH', path: `${path}?${query}`, ...apply })
    expect(applied).toMatchObject({
      status: 200,
      object: { metadata: { name: expect.any(String) } },
    })
    if (hasSubresource(sample, 'status')) {
      await readInBothFormats(`${path}/status`)
      const written = await client.update(`${path}/status`, (old) => old)
      expect(written).toMatchObject({ status: 200, object: { kind: sample.kind } })
    }
    if (hasSubresource(sample, 'scale')) {
      const scaled = await client.update(`${path}/scale`, (scale) => {
        return { ...scale, spec: { replicas: 0 } }
      })
      expect(scaled).toMatchObject({ object: { kind: 'Scale', apiVersion: 'autoscaling/v1' } })
    }

    const options = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' }
    const remove = { method: 'DELETE', body: encodeProtobuf({ ...options, gracePeriodSeconds: 0 }) }
    const statusOfGet = async () => (await client.send({ method: 'GET', path })).status
    expect(await client.send({ ...remove, path })).toMatchObject({ status: 200 })
    await expect.poll(statusOfGet, { timeout: 20_000 }).toBe(404)
    if (!resourceOf(sample).verbs.includes('deletecollection')) return
    expect(await client.send({ method: 'POST', path: collection, body })).toMatchObject({
      status: 201,
    })
    const removed = await client.send({ ...remove, path: `${collection}?${selector}` })
    expect(removed).toMatchObject({ status: 200 })
    await expect.poll(statusOfGet, { timeout: 20_000 }).toBe(404)
  })

  it('gets the same validation result as in JSON for objects with every field set', async () => {
    for (const [, sample] of samples) {
      const object = { ...everyField(sample), metadata: sample.metadata }
      await sendInBothFormats('POST', `${collectionOf(sample)}?dryRun=All`, object)
    }
  })

  it('receives errors in protobuf too', async () => {
    const path = '/api/v1/namespaces/default/pods/x'
    const missing = await client.send({ method: 'GET', path })
    expect(missing).toMatchObject({ status: 404, object: { kind: 'Status', reason: 'NotFound' } })
  })

  it('can request only metadata', async () => {
    const accept = `${PROTOBUF};as=PartialObjectMetadataList;g=meta.k8s.io;v=v1`
    const { object } = await client.send({ method: 'GET', path: '/api/v1/namespaces', accept })
    expect(object).toMatchObject({
      kind: 'PartialObjectMetadataList',
      items: expect.arrayContaining([
        { metadata: expect.objectContaining({ name: 'kube-system' }) },
      ]),
    })
  })

  it('can create a SelfSubjectAccessReview', async () => {
    const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'
    const spec = { resourceAttributes: { verb: 'get', resource: 'pods' } }
    const kind = { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview' }
    const response = await client.send({
      method: 'POST',
      path,
      body: encodeProtobuf({ ...kind, spec }),
    })
    expect(response).toMatchObject({ status: 201, object: { spec, status: { allowed: true } } })
  })
})
