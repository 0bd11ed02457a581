// The phases that create API objects: cmd/kubeadm/app/phases/addons and phases/bootstraptoken.
import type { KubeObject } from '../../../api/object'
import type { ApiClient } from '../../../client/api-client'
import { isNotFound } from '../../../client/result'
import type { Task } from '../../../sim/task'
import { type KubeadmCall, type ObjectPhase, request, unwrapResponse } from './call'
import type { ClusterConfiguration } from './cluster-configuration'

export interface PhaseData {
  readonly call: KubeadmCall
  readonly client: ApiClient
  /** The cluster's configuration, with the version to install. */
  readonly configuration: ClusterConfiguration
}

type Scalable = KubeObject & { readonly spec?: { readonly replicas?: number } }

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
  for (const [ref, manifest] of call.host.objects(phase, configuration.kubernetesVersion)) {
    const object = manifest as Scalable
    const result = yield* request(call, function* () {
      const found = yield* client.get<Scalable>(ref, object.metadata)
      if (!found.ok) return isNotFound(found.error) ? yield* client.create(ref, object) : found
      if (ref.kind === 'ConfigMap') return found
      const replicas = found.value.spec?.replicas
      const kept = replicas === undefined ? {} : { spec: { ...object.spec, replicas } }
      return yield* client.update(ref, { ...object, ...kept })
    })
    unwrapResponse(result, `error execution phase ${phase}`)
  }
  yield* call.process.print(summaries[phase] ?? '')
}
