// Configures the kubelet of a listed node (`ClusterSpec.nodes`), so that its Node matches the list.
import { instanceIdentity } from '../../add-ons/cloud/provider/account'
import { flavorOf } from '../../add-ons/cloud/provider/flavors'
import type { Node } from '../../api/generated/core-v1'
import { isKubeletLabel } from '../../api/machinery/kubelet-labels'
import { formatQuantity, mustQuantity } from '../../api/machinery/quantity'
import { NODES } from '../../api/resources'
import { ApiClient } from '../../client/api-client'
import { isAlreadyExists } from '../../client/result'
import { zoneOfNode } from '../../lab/spec/listed-nodes'
import type { ClusterSpec, ListedNode } from '../../lab/spec/spec'
import type { KubeletOptions } from '../../node/kubelet/options'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { superAdministrator } from '../outside'

const provisionedFile = 'provisioner/done'

/** Returns quantities in the form that the API server stores, so that the kubelet sees no change. */
const canonicalize = (resources: ListedNode['capacity']): ListedNode['capacity'] =>
  Object.fromEntries(
    Object.entries(resources).map(([name, text]) => [name, formatQuantity(mustQuantity(text))]),
  )

export function listedKubeletOptions(
  spec: ClusterSpec,
  listed: ListedNode,
): Partial<KubeletOptions> {
  const ownLabels = Object.entries(listed.labels).filter(([key]) => isKubeletLabel(key))
  return {
    omitsDefaultLabels: true,
    labels: Object.fromEntries(ownLabels),
    taints: listed.taints ?? [],
    resources: {
      capacity: canonicalize(listed.capacity),
      allocatable: canonicalize(listed.allocatable),
    },
    provisionNode: (env, server, initial) =>
      provisionNode(env, server, nodeOf(spec, listed, initial)),
  }
}

/** Returns the kubelet's initial Node, with the fields that only an administrator can set. */
function nodeOf(spec: ClusterSpec, listed: ListedNode, initial: Node): Node {
  const { name, labels, taints, unschedulable } = listed
  const instance = { name, zone: zoneOfNode(listed) ?? '', region: spec.region }
  return {
    ...initial,
    metadata: { ...initial.metadata, labels },
    spec: {
      ...(taints?.length ? { taints } : {}),
      ...(unschedulable ? { unschedulable } : {}),
      // An initialized Node keeps the cloud node controller from adding its own labels.
      ...(spec.provider === 'cloud'
        ? { providerID: instanceIdentity(flavorOf(spec), instance).providerId }
        : {}),
    },
  }
}

/**
 * Creates the Node as an administrator, once in a machine's lifetime. If the user deletes it, the
 * kubelet registers it again with only its own labels. Returns false if the caller must retry.
 */
function* provisionNode(env: ProcessEnv, server: string, node: Node): Task<boolean> {
  if (env.disk.read(provisionedFile)) return true
  const client = new ApiClient(env, { server, identity: superAdministrator, userAgent: 'kubeadm' })
  const created = yield* client.create(NODES, node)
  if (!created.ok && !isAlreadyExists(created.error)) return false
  env.disk.put(provisionedFile, [])
  yield* wait(env.disk.sync())
  return true
}
