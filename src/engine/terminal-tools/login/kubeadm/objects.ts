// The phases that create API objects: cmd/kubeadm/app/phases/addons and phases/bootstraptoken.
import type { KubeObject, ResourceRef } from '../../../api/object'
import type { ApiClient } from '../../../client/api-client'
import { isAlreadyExists, isNotFound } from '../../../client/result'
import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { type KubeadmCall, type ObjectPhase, request, unwrapResponse } from './call'
import { type ClusterConfiguration, settingsOf } from './cluster-configuration'

export interface PhaseData {
  readonly call: KubeadmCall
  readonly client: ApiClient
  /** The cluster's configuration, with the version to install. */
  readonly configuration: ClusterConfiguration
}

type Scalable = KubeObject & { readonly spec?: { readonly replicas?: number } }

/** About what client-go's rate limit adds for each object. */
const throttleDelay = millis(100)

const bootstrapRules = [
  'Node Bootstrap tokens to get nodes',
  'Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials',
  'the csrapprover controller automatically approve CSRs from a Node Bootstrap Token',
  'certificate rotation for all node client certificates in the cluster',
  'the API server kubelet client certificate to access the kubelet API',
]

const summaries: { readonly [phase in ObjectPhase]?: string } = {
  'bootstrap-token': bootstrapRules
    .map((rule) => `[bootstrap-token] Configured RBAC rules to allow ${rule}\n`)
    .join(''),
  'addon/coredns': '[addons] Applied essential addon: CoreDNS\n',
  'addon/kube-proxy': '[addons] Applied essential addon: kube-proxy\n',
}

/** Creates or replaces a phase's objects. It keeps existing ConfigMaps, and the number of replicas. */
export function* ensureObjects(
  { call, client, configuration }: PhaseData,
  phase: ObjectPhase,
): Task<void> {
  for (const [ref, manifest] of call.host.objects(phase, settingsOf(call, configuration))) {
    const object = manifest as Scalable
    const result = yield* request(call, function* () {
      const found = yield* client.get<Scalable>(ref, object.metadata)
      if (!found.ok) return isNotFound(found.error) ? yield* client.create(ref, object) : found
      if (ref.kind === 'ConfigMap') return found
      const replicas = found.value.spec?.replicas
      const kept = replicas === undefined ? {} : { spec: { ...object.spec, replicas } }
      return yield* client.update(ref, { ...object, ...kept })
    })
    unwrapResponse(result, `unable to create ${ref.kind}`)
    yield* wait(call.process.computer.sleep(throttleDelay))
  }
  yield* call.process.print(summaries[phase] ?? '')
}

export function* createOrUpdate(client: ApiClient, ref: ResourceRef, object: object): Task<void> {
  const created = yield* client.create(ref, object)
  const exists = !created.ok && isAlreadyExists(created.error)
  unwrapResponse(exists ? yield* client.update(ref, object as KubeObject) : created)
}
