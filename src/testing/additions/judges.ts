// Judges what Add wrote by asking the cluster. No function of Add is used here.
import { ok } from 'node:assert/strict'
import type { Pod } from '#engine/api/generated/core-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { type KubeObject, keyOf, resourcePath } from '#engine/api/object'
import {
  DAEMONSETS,
  INGRESSES,
  JOBS,
  PODS,
  REPLICASETS,
  SERVICES,
  STATEFULSETS,
} from '#engine/api/resources'
import { objectsOf } from '../scenario/manifest'
import { refOf, type Scenario } from '../scenario/scenario'

/**
 * Returns each fault that a strict dry run finds, without the value. It creates the text's Namespaces
 * and ServiceAccounts, because a pod is refused without them.
 */
export function dryRunFaults(c: Scenario, text: string): readonly string[] {
  return objectsOf(text).flatMap((object) => {
    const ref = refOf(object)
    const { name, namespace = ref.namespaced ? 'default' : undefined } = object.metadata
    const result = c.send({
      method: 'POST',
      path: resourcePath(ref, { namespace }),
      query: {
        fieldValidation: 'Strict',
        ...(!/^(Namespace|ServiceAccount)$/.test(ref.kind) && { dryRun: 'All' }),
      },
      body: object,
    })
    if (result.ok || /AlreadyExists|NotFound/.test(result.error.reason ?? '')) return []
    const causes = result.error.status?.details?.causes ?? [
      { field: '', reason: result.error.reason },
    ]
    return causes.map(({ field, reason }) => `${ref.kind} ${name}: ${field} ${reason}`)
  })
}

/** Returns the controllers that have fewer pods than they want, each by the name of its workload. */
export function lackingPods(c: Scenario): readonly string[] {
  const lacking: readonly KubeObject[] = [
    ...c.list(REPLICASETS).filter(({ spec, status }) => (status?.replicas ?? 0) < spec.replicas!),
    ...c.list(STATEFULSETS).filter(({ spec, status }) => (status?.replicas ?? 0) < spec.replicas!),
    ...c
      .list(DAEMONSETS)
      .filter(({ status }) => status!.currentNumberScheduled < status!.desiredNumberScheduled),
    ...c
      .list(JOBS)
      .filter(({ status }) => !status?.active && !status?.succeeded && !status?.failed),
  ]
  return lacking.map(({ metadata }) => metadata.ownerReferences?.[0]?.name ?? metadata.name)
}

const runningPods = (c: Scenario, namespace?: string): readonly Pod[] =>
  c
    .list(PODS, namespace)
    .filter(({ metadata, status }) => !metadata.deletionTimestamp && status?.phase === 'Running')

function expectNoDrop(c: Scenario, from: string, url: string): void {
  const hop = c.request(from, url).hops?.find((one) => one.type === 'policy' && one.fault)
  ok(!hop, `a policy drops ${url} from ${from} without a warning: ${JSON.stringify(hop)}`)
}

/** Calls the host in each of the variables, from the pods that have it. Returns the number of calls. */
export function checkConnections(c: Scenario, variables: readonly string[]): number {
  const calls = runningPods(c).flatMap((pod) =>
    pod.spec.containers
      .flatMap(({ env = [] }) => env)
      .filter(({ name, value }) =>
        variables.includes(`${pod.metadata.labels?.app} ${name}=${value}`),
      )
      .map(({ value = '' }) => ({ pod, address: value.replace('http://', '') })),
  )
  for (const { pod, address } of calls) {
    const [host = '', stated] = address.split(':')
    const [name, namespace = pod.metadata.namespace] = host.split('.')
    const port = stated ?? c.get(SERVICES, `${namespace}/${name}`)?.spec.ports?.[0]?.port
    expectNoDrop(c, `pod/${keyOf(pod)}`, `http://${host}:${port}/`)
  }
  return calls.length
}

export function checkIngresses(c: Scenario, hosts: readonly string[]): void {
  for (const host of hosts) expectNoDrop(c, 'outside', `http://${host}/`)
}

/** Whether a pod is a web server that has all it needs. A WordPress needs a database. */
function isWebApp({ spec }: Pod): boolean {
  const { image = '', env = [], command } = spec.containers[0]!
  if (image.startsWith('wordpress:')) return env.some(({ name }) => name === 'WORDPRESS_DB_HOST')
  return !command && /^(nginx:1\.\d+$|you\/)/.test(image)
}

/** Visits each web app's pods, and each way in that leads to one. */
export function visitWebApps(c: Scenario): void {
  const expectAnswer = (from: string, url: string) => {
    const { status, error } = c.request(from, url)
    ok(status && status < 400, `${url} answers ${from} with ${status} ${error ?? ''}`)
  }
  for (const pod of runningPods(c).filter(isWebApp)) {
    const { namespace, labels } = pod.metadata
    const port = pod.spec.containers[0]!.ports?.[0]?.containerPort ?? 80
    expectAnswer(`pod/${keyOf(pod)}`, `http://${pod.status?.podIP}:${port}/`)
    const services = c
      .list(SERVICES, namespace)
      .filter(
        ({ spec }) => spec.selector && selectorMatches({ matchLabels: spec.selector }, labels),
      )
    for (const { metadata, spec } of services) {
      if (/NodePort|LoadBalancer/.test(spec.type ?? ''))
        expectAnswer('outside', `http://${metadata.name}.${namespace}:${spec.ports?.[0]?.port}/`)
      for (const ingress of c.list(INGRESSES, namespace)) {
        const { host, http } = ingress.spec?.rules?.[0] ?? {}
        if (host && http?.paths[0]?.backend.service?.name === metadata.name)
          expectAnswer('outside', `http://${host}/`)
      }
    }
  }
}
