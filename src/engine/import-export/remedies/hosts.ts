// The hosts that an operator, another namespace or the outside would provide to an app.

import type { Container, Pod, Service } from '../../api/generated/core-v1'
import type { HTTPRoute } from '../../api/generated/gateway-v1'
import type { Ingress } from '../../api/generated/networking-v1'
import { type ServiceHost, serviceSuffix } from '../../api/networking/service-host'
import type { ServiceCall } from '../../lab/calls/call'
import { findCalls } from '../../lab/calls/find-calls'
import { ServiceIndex } from '../../lab/calls/service-index'
import { standInHost } from '../../lab/traffic/hops'
import { groupBy } from '../../std/group-by'
import { allContainersOf } from '../copy/pod-spec'
import { isMisspelled } from './missing-objects'
import {
  createLine,
  type IndexedApp,
  kubectl,
  listNames,
  type Obstacle,
  workloadOf,
} from './obstacle'
import { groupOf, inactiveObjects, isPassive, placeholderLabel } from './placeholders'
import { subchartMarkers, subchartOf } from './subcharts'

/** Matches the API groups whose objects are named after the app, but create no Service for it. */
const otherGroups = /argoproj|keda|autoscaling|traefik|istio|cilium|gateway|openshift|kustomize/
const waitCommand = /\b(nc|nslookup|getent|pg_isready|curl|wget|ping)\b/

/** Returns one pod of each workload. */
const samplePods = (app: IndexedApp): readonly Pod[] =>
  Array.from(
    groupBy(app.own<Pod>('Pod'), (pod) => `${pod.metadata.namespace}/${workloadOf(pod).name}`),
    ([, pods]) => pods[0] as Pod,
  )

function callsOf(
  app: IndexedApp,
  { metadata, spec }: Pod,
  container: Container,
): readonly ServiceCall[] {
  const { namespace = '' } = metadata
  const configMap = (name: string) => app.find('ConfigMap', `${namespace}/${name}`)
  const secret = (name: string) => app.find('Secret', `${namespace}/${name}`)
  return findCalls({ namespace, metadata, spec, container, configMap, secret }, app.all('Service'))
}

/** Returns the hosts in the app's configuration, and its Services, that lead to none of its pods. */
export function outsideHosts(app: IndexedApp): readonly string[] {
  const index = ServiceIndex.of(app.all('Service'))
  const services = app
    .own<Service>('Service')
    .filter(({ metadata, spec }) => !spec.selector && metadata.name !== 'kubernetes')
    .filter(({ spec }) => !index.resolve(spec.externalName ?? '', '')?.service)
    .map(({ metadata: { name }, spec: { externalName = standInHost } }) =>
      externalName === standInHost ? name : `${name} (${externalName})`,
    )
  const ownHosts = [
    ...app
      .own<Ingress>('Ingress')
      .flatMap(({ spec }) => spec.rules ?? [])
      .map(({ host }) => host),
    ...app.own<HTTPRoute>('HTTPRoute').flatMap(({ spec }) => spec.hostnames ?? []),
    ...app.own('IngressRoute').flatMap((route) => JSON.stringify(route).split('`')),
  ]
  const hosts = samplePods(app).flatMap((pod) =>
    pod.spec.containers
      .flatMap((container) => callsOf(app, pod, container))
      .filter(({ target }) => target.type === 'not simulated')
      // Many programs are configured with their own public address.
      .filter(({ host, port = 443 }) => {
        const isNamedAfterIt =
          host.startsWith(`${workloadOf(pod).name}.`) && [80, 443].includes(port)
        return !isNamedAfterIt && !ownHosts.includes(host)
      })
      .filter(({ host }) => !index.resolve(host, pod.metadata.namespace ?? '')?.service)
      .map(({ host, source }) =>
        'from' in source && source.from?.kind === 'Secret' ? `the host in ${host}` : host,
      ),
  )
  return [...new Set([...services, ...hosts])]
}

export function hostObstacles(app: IndexedApp): readonly Obstacle[] {
  const pods = samplePods(app)
  const wanted = pods.flatMap((pod) => missingServices(app, pod))
  const byHost = new Map(wanted.map((one) => [`${one.name}.${one.namespace}`, one]))
  const found = [...byHost].flatMap(([host, service]) => {
    const externalName = replacementOf(app, service, pods)
    return externalName ? { ...service, host, externalName } : []
  })
  if (found.length === 0) return []
  const hosts = found.map(({ host }) => host)
  const labels = { [placeholderLabel]: 'true' }
  const namespaces = [...new Set(found.map(({ namespace }) => namespace))]
    .filter((name) => !app.find('Namespace', name))
    .map((name) => kubectl('create', 'namespace', name))
  const services = found.map(({ name, namespace, externalName }) => {
    const metadata = { name, namespace, labels }
    const spec = { type: 'ExternalName', externalName }
    return createLine({ apiVersion: 'v1', kind: 'Service', metadata, spec })
  })
  const details = found.map(({ host, name, externalName }) =>
    externalName === standInHost
      ? 'A stand-in accepts connections, stores nothing and never fails.'
      : `As a guess, ${host} will lead to ${name} in the namespace default.`,
  )
  return [
    {
      id: `hosts ${hosts}`,
      title: `The app calls ${listNames(hosts)}, which nothing here provides.`,
      detail: [...new Set(details)].join(' '),
      remedy: { label: 'Create stand-in', lines: [...namespaces, ...services] },
    },
  ]
}

/** Returns the absent Services that a pod calls, or that one of its scripts waits for. */
function missingServices(app: IndexedApp, pod: Pod): readonly ServiceHost[] {
  const index = ServiceIndex.of(app.all('Service'))
  return allContainersOf(pod.spec).flatMap((container) => {
    const script = [container.command, container.args].flat().join(' ')
    const waits = waitCommand.test(script)
    const called = callsOf(app, pod, container).flatMap(({ host, target }) =>
      waits || target.type === 'missing' ? host : [],
    )
    const words = (waits && script.match(/[a-z][a-z\d.-]*[a-z\d]/g)) || []
    const named = words.filter((word) => serviceSuffix.test(word) || /^\w+-[^.]+$/.test(word))
    return [...called, ...named]
      .flatMap((host) => index.resolve(host, pod.metadata.namespace ?? '') ?? [])
      .filter(({ service }) => !service)
  })
}

/** Returns the host that replaces an absent Service. Undefined if its absence is a mistake. */
function replacementOf(
  app: IndexedApp,
  wanted: ServiceHost,
  pods: readonly Pod[],
): string | undefined {
  const { name, namespace } = wanted
  const neighbors = pods.filter(({ metadata }) => metadata.namespace === namespace)
  if (neighbors.some((pod) => workloadOf(pod).name === name)) return undefined
  const near = ServiceIndex.of(app.all('Service')).nearMatch({ ...wanted, service: undefined })
  const isNear = near && near.spec.externalName !== standInHost
  if (neighbors.length > 0) return !isNear && isProvided(app, wanted) ? standInHost : undefined
  const namespaces = pods.map(({ metadata }) => metadata.namespace ?? '')
  if (namespace === 'svc' || isMisspelled(namespace, namespaces)) return undefined
  if (!isNear) return standInHost
  // Flux, Argo CD and Helm choose a package's namespace outside of its files.
  const isPackage = /\bhelm | -k /.test(app.state.lastApply?.line ?? '')
  const isMoved = isPackage && near.metadata.namespace === 'default'
  return isMoved ? `${name}.default.svc.cluster.local` : undefined
}

/** Operators and charts name their Services after the custom resource or the chart. */
function isProvided(app: IndexedApp, { name, namespace }: ServiceHost): boolean {
  const has = (part: string) => `-${name}-`.includes(`-${part.toLowerCase()}-`)
  const operators = inactiveObjects(app).filter((one) => {
    if (isPassive(one) || otherGroups.test(groupOf(one))) return false
    const isPostgres = groupOf(one) === 'postgresql.cnpg.io' && one.kind === 'Cluster'
    return isPostgres
      ? /^(.*)-r[wo]?$/.exec(name)?.[1] === one.metadata.name
      : has(one.metadata.name)
  })
  const charts = subchartMarkers(app).filter((one) => has(subchartOf(one)))
  return [...operators, ...charts].some(({ metadata }) => metadata.namespace === namespace)
}
