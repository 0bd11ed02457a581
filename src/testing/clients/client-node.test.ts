import * as k8s from '@kubernetes/client-node'
import { afterAll, beforeAll, describe, it } from 'vitest'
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

let cluster: ServedTestCluster
const config = new k8s.KubeConfig()
const selectServer = (server: string) =>
  config.loadFromClusterAndUser({ name: 'c', server, skipTLSVerify: true }, { name: 'u' })

beforeAll(async () => {
  cluster = await serveCluster()
  selectServer(`http://127.0.0.1:${cluster.port}`)
})

afterAll(() => cluster.close())

selectServer('http://127.0.0.1')

type Method = (parameters: JsonObject, options?: unknown) => Promise<k8s.KubernetesObject>

/**
 * Returns the generated API client for a sample's group and version, such as `PolicyV1Api` for
 * `policy/v1`.
 */
function apiOf({ apiVersion }: ClientSample): { readonly [method: string]: Method } {
  const { group, version } = splitVersion(apiVersion)
  const groupParts = (group || 'core').replace(/\.k8s\.io$/, '').split('.')
  const name = [...groupParts, version, 'api'].map((word) => word[0]?.toUpperCase() + word.slice(1))
  const exported = k8s as unknown as { [name: string]: k8s.ApiConstructor<k8s.ApiType> }
  const api = exported[name.join('')]
  if (api === undefined) throw new Error(`no ${name.join('')}`)
  return config.makeApiClient(api) as unknown as { readonly [method: string]: Method }
}

/**
 * Returns a function that calls the generated methods of a sample's kind. For a Pod,
 * `call('replace', 'Status')` calls `replaceNamespacedPodStatus`.
 */
function callerOf(sample: ClientSample) {
  const api = apiOf(sample)
  const isNamespaced = resourceOf(sample).namespaced
  const names = { name: sample.metadata.name, ...(isNamespaced && { namespace: 'default' }) }
  return (verb: string, subresource = '', extraParameters: JsonObject = {}, options?: unknown) => {
    const method = api[methodName(sample, verb, subresource)] as Method
    return method.call(api, { ...names, ...extraParameters }, options)
  }
}

function methodName(sample: ClientSample, verb: string, subresource = ''): string {
  const { namespaced } = resourceOf(sample)
  return `${verb}${namespaced ? 'Namespaced' : ''}${sample.kind}${subresource}`
}

/**
 * Reads, changes and replaces an object or a subresource. Retries on a conflict, for up to ten
 * attempts.
 */
async function updateWithRetry(
  call: ReturnType<typeof callerOf>,
  subresource: string,
  change: (old: k8s.KubernetesObject) => object,
): Promise<k8s.KubernetesObject> {
  for (let attempt = 1; ; attempt++) {
    const body = change(await call('read', subresource))
    try {
      return await call('replace', subresource, { body })
    } catch (error) {
      if ((error as k8s.ApiException<unknown>).code !== 409 || attempt === 10) throw error
    }
  }
}

function firstEvent(path: string, fieldSelector: string): Promise<readonly [string, JsonObject]> {
  return new Promise((resolve, reject) => {
    const watching = new k8s.Watch(config).watch(
      path,
      { fieldSelector },
      (type, object) => {
        resolve([type, object])
        void watching.then((controller) => controller.abort())
      },
      (error) => reject(error),
    )
  })
}

const patches = [
  [k8s.PatchStrategy.MergePatch, { metadata: { labels: { by: 'patch' } } }],
  [k8s.PatchStrategy.StrategicMergePatch, { metadata: { labels: { by: 'patch' } } }],
  [k8s.PatchStrategy.JsonPatch, [{ op: 'replace', path: '/metadata/labels/by', value: 'patch' }]],
] as const

describe('@kubernetes/client-node', () => {
  it.concurrent.for(samples)('performs every operation on %s', async ([, sample], { expect }) => {
    const call = callerOf(sample)
    const collection = collectionOf(sample)
    const fieldSelector = `metadata.name=${sample.metadata.name}`
    const created = await call('create', '', { body: sample })
    const { uid } = created.metadata ?? {}
    expect((await call('read')).metadata?.uid).toBe(uid)
    const list = (await call('list', '', { fieldSelector })) as k8s.KubernetesListObject<never>
    expect(list.items).toMatchObject([{ metadata: { uid } }])
    const [type, object] = await firstEvent(collection, fieldSelector)
    expect([type, object]).toMatchObject(['ADDED', { kind: sample.kind, metadata: { uid } }])

    // Every field that the client read must survive a round trip through PUT.
    let content: JsonObject = {}
    const put = await updateWithRetry(call, '', (old) => {
      const { metadata, status: _, ...rest } = old as k8s.KubernetesObject & JsonObject
      content = rest
      return { ...old, metadata: { ...metadata, labels: { by: 'put' } } }
    })
    expect(put).toMatchObject({ ...content, metadata: { uid, labels: { by: 'put' } } })
    for (const [patchType, body] of patches) {
      const options = k8s.setHeaderOptions('Content-Type', patchType)
      const patched = await call('patch', '', { body }, options)
      expect(patched.metadata?.labels, patchType).toMatchObject({ by: 'patch' })
    }
    const applyOptions = k8s.setHeaderOptions('Content-Type', k8s.PatchStrategy.ServerSideApply)
    const applyParameters = { body: sample, fieldManager: 'test', force: true }
    expect((await call('patch', '', applyParameters, applyOptions)).metadata?.uid).toBe(uid)
    if (hasSubresource(sample, 'status')) {
      const written = await updateWithRetry(call, 'Status', (old) => old)
      expect(written.metadata?.uid).toBe(uid)
    }
    if (hasSubresource(sample, 'scale')) {
      const scaled = await updateWithRetry(call, 'Scale', (old) => ({
        ...old,
        spec: { replicas: 0 },
      }))
      expect(scaled).toMatchObject({ kind: 'Scale', metadata: { uid } })
    }

    const isDeleted = () =>
      call('read').then(
        () => false,
        (error: k8s.ApiException<unknown>) => error.code === 404,
      )
    const body = { gracePeriodSeconds: 0, propagationPolicy: 'Background' }
    await call('delete', '', { body })
    await expect.poll(isDeleted, { timeout: 20_000 }).toBe(true)
    if (!resourceOf(sample).verbs.includes('deletecollection')) return
    await call('create', '', { body: sample })
    await call('deleteCollection', '', { body, fieldSelector })
    await expect.poll(isDeleted, { timeout: 20_000 }).toBe(true)
  })
})
