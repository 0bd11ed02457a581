import type { Deployment, ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { serviceNameLabel } from '#engine/api/networking/endpoint-slice'
import type { Simulation } from '#engine/sim/simulation'
import { runtimePods } from './runtime-rules'
import { nameOf, type StoredObjects } from './stored-objects'

type Finding = string | undefined
const sameMembers = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && [...a].sort().join() === [...b].sort().join()

/** Checks the rules that hold at quiescence, and returns each violation as `RULE: message`. */
export function quiescenceFindings(objects: StoredObjects, sim: Simulation): readonly string[] {
  return [
    ...objects.nodes.map(nodeFinding),
    ...objects.pods.map(podFinding),
    ...objects.replicaSets.map((rs) => replicaSetFinding(objects, rs)),
    ...objects.deployments.map((deployment) => deploymentFinding(objects, deployment)),
    ...objects.services.flatMap((service) => serviceFindings(objects, service)),
    ...ownerFindings(objects),
    ...namespaceFindings(objects),
    ...addressFindings(objects),
    ...runtimeFindings(objects, sim),
  ].filter((finding) => finding !== undefined)
}

/** CM11: all machines are up, so every Node is Ready and has no `node.kubernetes.io/` taint. */
function nodeFinding(node: StoredObjects['nodes'][number]): Finding {
  if (!isReady(node)) return `CM11: node ${nameOf(node)} is not Ready`
  const taint = node.spec?.taints?.find(({ key }) => key.startsWith('node.kubernetes.io/'))
  return taint && `CM11: node ${nameOf(node)} still has the taint ${taint.key}`
}

/**
 * SC3, KL3 and KL4: every pod is bound to a node, is Ready or Succeeded, and is not stuck
 * terminating.
 */
function podFinding(pod: Pod): Finding {
  if (pod.metadata.deletionTimestamp) return `KL4: pod ${nameOf(pod)} is still being deleted`
  if (!pod.spec.nodeName) return `SC3: pod ${nameOf(pod)} has no node`
  if (pod.status.phase === 'Succeeded') return undefined
  return isReady(pod) ? undefined : `KL3: pod ${nameOf(pod)} is ${pod.status.phase}, not Ready`
}

/** CM1: a ReplicaSet has `spec.replicas` active pods, and its status agrees. */
function replicaSetFinding(objects: StoredObjects, rs: ReplicaSet): Finding {
  const desired = rs.spec.replicas ?? 1
  const pods = objects.ownedBy(objects.pods, rs).filter((pod) => !pod.metadata.deletionTimestamp)
  const name = nameOf(rs)
  if (pods.length !== desired) return `CM1: ${name} has ${pods.length} pods instead of ${desired}`
  const ready = pods.filter(isReady).length
  const { replicas = 0, readyReplicas = 0, availableReplicas = 0, observedGeneration } = rs.status
  if (replicas !== desired || readyReplicas !== ready || availableReplicas !== ready) {
    return `CM1: status of ${name} reports ${replicas}/${readyReplicas}/${availableReplicas}`
  }
  const { generation } = rs.metadata
  if (observedGeneration === generation) return undefined
  return `CM1: status of ${name} has observed generation ${observedGeneration}, not ${generation}`
}

/**
 * CM3: a Deployment's newest ReplicaSet has all the replicas, the others have none, and its status
 * agrees.
 */
function deploymentFinding(objects: StoredObjects, deployment: Deployment): Finding {
  const name = nameOf(deployment)
  const { spec, status, metadata } = deployment
  const desired = spec.replicas ?? 1
  const owned = objects.ownedBy(objects.replicaSets, deployment)
  const active = owned.filter((rs) => (rs.spec.replicas ?? 0) > 0)
  const total = active.reduce((sum, rs) => sum + (rs.spec.replicas ?? 0), 0)
  if (active.length > 1 || total !== desired) {
    return `CM3: ${name} has ${active.length} active ReplicaSets with ${total} pods, desired ${desired}`
  }
  const image = spec.template.spec?.containers[0]?.image
  const runningImage = active[0]?.spec.template?.spec?.containers[0]?.image
  if (active[0] && runningImage !== image)
    return `CM3: ${name} runs ${runningImage} instead of ${image}`
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0, observedGeneration } = status
  if ([replicas, updatedReplicas, availableReplicas].some((count) => count !== desired)) {
    return `CM3: status of ${name} reports ${replicas}/${updatedReplicas}/${availableReplicas}`
  }
  if (observedGeneration === metadata.generation) return undefined
  return `CM3: status of ${name} has observed generation ${observedGeneration}`
}

/** CM9: a Service's EndpointSlices and Endpoints list exactly its ready pods. */
function serviceFindings(objects: StoredObjects, service: Service): Finding[] {
  if (!service.spec.selector) return []
  const expected = objects.readyPodsOf(service).map(({ status }) => status.podIP ?? '')
  const { name, namespace } = service.metadata
  const inSlices = objects.slices
    .filter(({ metadata }) => {
      const label = metadata.labels?.[serviceNameLabel]
      return label === name && metadata.namespace === namespace
    })
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .flatMap(({ addresses }) => addresses ?? [])
  const inEndpoints = objects.endpoints
    .filter(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
    .flatMap(({ subsets }) => subsets ?? [])
    .flatMap(({ addresses }) => addresses ?? [])
    .map(({ ip }) => ip)
  const serviceKey = nameOf(service)
  return [
    sameMembers(inSlices, expected)
      ? undefined
      : `CM9: slices of ${serviceKey} have ${inSlices} instead of ${expected}`,
    sameMembers(inEndpoints, expected)
      ? undefined
      : `CM9: Endpoints ${serviceKey} have ${inEndpoints} instead of ${expected}`,
  ]
}

/** CM8: no object outlives all of its owners. */
function ownerFindings(objects: StoredObjects): Finding[] {
  const uids = new Set([...objects.all.values()].map(({ metadata }) => metadata.uid))
  return [...objects.all].map(([key, { metadata }]) => {
    const owners = metadata.ownerReferences ?? []
    if (owners.length === 0 || owners.some(({ uid }) => uids.has(uid))) return undefined
    return `CM8: ${key} outlived its owner ${owners[0]?.kind} ${owners[0]?.name}`
  })
}

/**
 * A10 and CM13: deleted namespaces are gone along with their contents, and every other namespace
 * has its `default` ServiceAccount and `kube-root-ca.crt`.
 */
function namespaceFindings(objects: StoredObjects): Finding[] {
  const prefix = '/registry/namespaces/'
  const names = new Set<string>()
  const findings: Finding[] = []
  for (const [key, { metadata }] of objects.all) {
    if (!key.startsWith(prefix)) continue
    names.add(metadata.name ?? '')
    if (metadata.deletionTimestamp)
      findings.push(`CM13: namespace ${metadata.name} is stuck terminating`)
  }
  for (const name of names) {
    const has = (key: string) => objects.all.has(`/registry/${key}`)
    if (!has(`serviceaccounts/${name}/default`)) {
      findings.push(`CM13: namespace ${name} has no default ServiceAccount`)
    }
    if (!has(`configmaps/${name}/kube-root-ca.crt`)) {
      findings.push(`CM13: namespace ${name} has no kube-root-ca.crt`)
    }
  }
  for (const [key, { metadata }] of objects.all) {
    if (!metadata.namespace || names.has(metadata.namespace)) continue
    findings.push(`A10: ${key} is in a namespace that does not exist`)
  }
  return findings
}

/** NW2: pod IPs are unique. A15: the IPAddress objects match the cluster IPs in use. */
function addressFindings(objects: StoredObjects): Finding[] {
  const findings: Finding[] = []
  const holders = new Map<string, string>()
  for (const pod of objects.pods) {
    const { podIP } = pod.status
    if (!podIP || pod.spec.hostNetwork) continue
    const other = holders.get(podIP)
    if (other) findings.push(`NW2: ${nameOf(pod)} and ${other} both have ${podIP}`)
    holders.set(podIP, nameOf(pod))
  }
  const used = objects.services.flatMap(({ spec }) => spec.clusterIPs ?? [])
  const records = [...objects.all.keys()].flatMap((key) => {
    const prefix = '/registry/ipaddresses/'
    return key.startsWith(prefix) ? [key.slice(prefix.length)] : []
  })
  const inUse = used.filter((ip) => ip !== 'None' && ip !== '')
  if (!sameMembers(inUse, records)) {
    findings.push(`A15: addresses in use ${inUse.sort()}, recorded ${records.sort()}`)
  }
  return findings
}

/** KL5: the machines run exactly the pods that the API reports as Running. */
function runtimeFindings(objects: StoredObjects, sim: Simulation): Finding[] {
  const findings: Finding[] = []
  const desired = new Map<string, Pod>()
  for (const pod of objects.pods) {
    const uid = pod.metadata.annotations?.['kubernetes.io/config.mirror'] ?? pod.metadata.uid ?? ''
    if (pod.status.phase === 'Running') desired.set(`${pod.spec.nodeName} ${uid}`, pod)
  }
  for (const [machine, uid, { sandboxes, containers }] of runtimePods(sim)) {
    const running = containers.filter(({ state }) => state === 'running')
    if (running.length === 0) continue
    const pod = desired.get(`${machine.id} ${uid}`)
    const name = sandboxes[0]?.config.name ?? uid
    if (!pod) findings.push(`KL5: ${name} runs on ${machine.id} without an object`)
    else if (running.length !== pod.spec.containers.length) {
      findings.push(`KL5: ${name} has ${running.length} running containers`)
    }
    desired.delete(`${machine.id} ${uid}`)
  }
  for (const [location, pod] of desired)
    findings.push(`KL5: ${nameOf(pod)} does not run: ${location}`)
  return findings
}
