// Creates and deletes the demo app. The build records it, and the page repeats it on request.

import { parseAllDocuments } from 'yaml'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Service } from '#engine/api/generated/core-v1'
import type { Status } from '#engine/api/generated/meta-v1'
import type { KubeObject } from '#engine/api/object'
import { type ApiRequest, ownUserAgent } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import { anyWorker, visitTimeoutSeconds } from '#engine/lab/commands/commands'
import type { LabChannel } from '#engine/lab/lab'
import { type Micros, millis, minutes } from '#engine/sim/time'
import { sortedJson } from '#engine/std/go-text'
import { send } from '../play/send'
import { demoAnnotation, demoManifest, demoName, isDemo } from './manifest'

/** Enough for each pod to get a few requests per second. */
const visitorsPerSecond = 10
const pollInterval = millis(500)
const startTimeout = minutes(2)

const deployments = '/apis/apps/v1/namespaces/default/deployments'
const replicaSets = '/apis/apps/v1/namespaces/default/replicasets'
const pods = '/api/v1/namespaces/default/pods'
const services = '/api/v1/namespaces/default/services'

export interface DemoCluster {
  readonly transport: Pick<Transport, 'send'>
  readonly lab: LabChannel
}

export interface DemoOptions {
  /** Resolves after that much virtual time. */
  wait(duration: Micros): Promise<unknown>
  /** The default is the manifest's number. */
  readonly replicas?: number | undefined
}

const demoUrlOf = ({ spec }: Service): string => `http://${anyWorker}:${spec?.ports?.[0]?.nodePort}`

/** Creates what is missing of the app, and starts its visitors. Rejects with a message for the user. */
export async function deployDemo(cluster: DemoCluster, options: DemoOptions): Promise<void> {
  const { wait, replicas } = options
  const [deployment, service] = parseAllDocuments(demoManifest).map((document) => document.toJS())
  const get = <T>(collection: string) =>
    request<T>(cluster, { method: 'GET', path: `${collection}/${demoName}` })
  const existing = await Promise.all([get<KubeObject>(deployments), get<KubeObject>(services)])
  if (existing.some((object) => object && !isDemo(object))) {
    throw new Error(`The demo needs the name ${demoName}, which one of your objects has.`)
  }
  if (!existing[0]) await create(cluster, deployments, deployment, replicas)
  if (!existing[1]) await create(cluster, services, service)
  for (let waited = 0; ; waited += pollInterval) {
    const { spec, status } = (await get<Deployment>(deployments)) ?? {}
    if ((status?.readyReplicas ?? 0) === spec?.replicas) break
    if (!spec || waited > startTimeout) throw new Error("The demo's pods didn't become ready.")
    await wait(pollInterval)
  }
  // kube-proxy needs a moment to learn the last endpoint.
  await wait(pollInterval)
  const created = await get<Service>(services)
  if (!created || (await cluster.lab.state()).traffic?.length) return
  const visit = { from: 'internet', url: demoUrlOf(created), perSecond: visitorsPerSecond }
  await send(cluster.lab, { type: 'startTraffic', ...visit, timeoutSeconds: visitTimeoutSeconds })
}

/** Deletes the app's objects, which `isDemo` has recognized. Rejects if the API refuses. */
export async function deleteDemo(
  cluster: DemoCluster,
  objects: readonly KubeObject[],
): Promise<void> {
  await Promise.all(
    objects.map(({ kind, metadata }) => {
      const path = `${kind === 'Service' ? services : deployments}/${demoName}`
      const body = { preconditions: { uid: metadata.uid } }
      return request(cluster, { method: 'DELETE', path, body })
    }),
  )
  // The pods get no grace period, so that the user's own can take their places at once.
  const query = { labelSelector: `app=${demoName}` }
  for (const path of [replicaSets, pods])
    await request(cluster, { method: 'DELETE', path, query, body: { gracePeriodSeconds: 0 } })
}

/** Creates an object as `kubectl apply` does, without loading kubectl. */
function create(cluster: DemoCluster, path: string, object: Deployment, replicas?: number) {
  const metadata = { annotations: {}, name: demoName, namespace: 'default' }
  const annotations = {
    [demoAnnotation]: 'true',
    'kubectl.kubernetes.io/last-applied-configuration': `${sortedJson({ ...object, metadata })}\n`,
  }
  const spec = replicas === undefined ? object.spec : { ...object.spec, replicas }
  const body = { ...object, metadata: { ...metadata, annotations }, spec }
  const query = { fieldManager: 'kubectl-client-side-apply' }
  return request(cluster, { method: 'POST', path, query, body })
}

/** Undefined if the object doesn't exist. */
async function request<T>({ transport }: DemoCluster, sent: ApiRequest): Promise<T | undefined> {
  const { status, body } = await transport.send<T>({ ...sent, userAgent: ownUserAgent })
  if (status >= 200 && status < 300) return body as T
  if (status !== 404) throw new Error((body as Status).message)
  return undefined
}
