// Checks the causes that lie between objects against those objects, and against open ports.
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { ConfigMap, Pod, Service } from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { serviceNameLabel } from '#engine/api/networking/endpoint-slice'
import type { KubeObject } from '#engine/api/object'
import { contentsOf } from '#engine/cluster/observe/container-contents'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { type CauseChecks, listFor, podsFor, runtimeFor } from './cause-scope'
import { type Evidence, isAlive } from './evidence'

export const lacksObject = (e: Evidence, entry: Entry, kind: string, name: string): boolean =>
  listFor(e, entry, kind).every(({ metadata }) => metadata.name !== name)

type Port = { readonly name?: string; readonly port?: number; readonly containerPort?: number }

/** Returns an object's keys, or the names and the numbers of its ports or listeners. */
function partsIn(object: KubeObject, noun: string): readonly string[] {
  if (noun === 'key') {
    const { data, binaryData } = object as ConfigMap
    return Object.keys({ ...data, ...binaryData })
  }
  const { spec } = Object(object)
  const containers: Pod['spec']['containers'] = (spec.template?.spec ?? spec).containers ?? []
  const ports = spec.ports ?? spec.listeners ?? containers.flatMap((one) => one.ports ?? [])
  return ports.flatMap(({ name, port, containerPort }: Port) => [
    `${name}`,
    `${port ?? containerPort}`,
  ])
}

/** `owner` is such as `Secret db`. A call can go to a Service in another namespace. */
export function lacksPart(
  part: { owner: string; noun: string; value: string; others: readonly string[] },
  e: Evidence,
  entry: Entry,
): boolean {
  const [kind = '', name = ''] = part.owner.split(' ')
  const all = lacksObject(e, entry, kind, name) ? e.list(kind) : listFor(e, entry, kind)
  return all
    .filter(({ metadata }) => metadata.name === name)
    .map((object) => partsIn(object, part.noun))
    .some((parts) => !parts.includes(part.value) && part.others.every((one) => parts.includes(one)))
}

/** Returns ports such as `80` and `53/udp`. Undefined if no container of the pod can be read. */
function openPortsOf(e: Evidence, pod: Pod): readonly string[] | undefined {
  const machine = e.machine(pod.spec.nodeName)
  const running = pod.spec.containers.flatMap(
    ({ name }) => runtimeFor(e, pod)?.runningContainer(pod.metadata.uid ?? '', name) ?? [],
  )
  if (!machine || running.length === 0) return undefined
  return running.flatMap((container) => contentsOf(machine, container)?.ports ?? [])
}

export const referenceCauseChecks = {
  missingObject: ({ kind, name, elsewhere, unused }, e, entry) =>
    lacksObject(e, entry, kind, name) &&
    (!elsewhere || !!e.get({ kind, namespace: elsewhere, name })) &&
    (!unused || !lacksObject(e, entry, kind, unused)),
  missingPart: lacksPart,
  noMatch({ selector }, e, entry) {
    const terms = selector.split(', ').map((term) => term.split('='))
    const hasTerms = (labels: Readonly<Record<string, string>> = {}) =>
      terms.every(([key = '', value]) => labels[key] === value)
    const pods = listFor<Pod>(e, entry, 'Pod').filter(isAlive)
    return (
      listFor<Service>(e, entry, 'Service').some(({ spec }) => hasTerms(spec.selector)) &&
      !pods.some(({ metadata }) => hasTerms(metadata.labels))
    )
  },
  noEndpoints: (_, e, entry) =>
    listFor<Service>(e, entry, 'Service').some(
      ({ metadata, spec }) =>
        Object.keys(spec.selector ?? {}).length === 0 &&
        listFor<EndpointSlice>(e, entry, 'EndpointSlice')
          .filter((slice) => slice.metadata.labels?.[serviceNameLabel] === metadata.name)
          .every(({ endpoints }) => !endpoints?.some(({ conditions }) => conditions?.ready)),
    ),
  sliceUnlabeled: ({ slice, label }, e, entry) =>
    listFor(e, entry, 'EndpointSlice').some(
      ({ metadata: { name, labels } }) =>
        name === slice && `${serviceNameLabel}=${labels?.[serviceNameLabel]}` !== label,
    ),
  notListening: ({ pod: name, port, others }, e, entry) =>
    listFor<Pod>(e, entry, 'Pod')
      .filter(({ metadata }) => metadata.name === name)
      .some((pod) => {
        const open = openPortsOf(e, pod)
        const isOpen = (one: string) => open?.includes(one.toLowerCase().replace('/tcp', ''))
        const isKnown = (one: string) => isOpen(one) || isOpen(`${one}/udp`)
        return !open || (!isOpen(port) && others.every(isKnown))
      }),
  noPodNames: ({ name, meant }, e, entry) =>
    podsFor(e, entry).some(({ spec }) => spec.subdomain === name) &&
    lacksObject(e, entry, 'Service', name) &&
    (!meant || !lacksObject(e, entry, 'Service', meant)),
  guessedPort({ service, targetPort, containerPort }, e, entry) {
    const ports = listFor<Service>(e, entry, 'Service')
      .filter(({ metadata }) => metadata.name === service)
      .flatMap(({ spec }) => spec.ports ?? [])
    const declared = listFor<Pod>(e, entry, 'Pod').map((pod) => partsIn(pod, 'port'))
    return (
      ports.some((one) => one.targetPort === targetPort) &&
      declared.some((one) => one.includes(`${containerPort}`) && !one.includes(`${targetPort}`))
    )
  },
  noIngressClass: ({ hasDefault }, e, entry) =>
    listFor<Ingress>(e, entry, 'Ingress').some(({ spec }) => !spec?.ingressClassName) &&
    hasDefault ===
      e
        .list('IngressClass')
        .some(
          ({ metadata }) =>
            metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true',
        ),
  noAddress: (_, e, { object }) =>
    !object || !e.get<Service | Ingress>(object)?.status?.loadBalancer?.ingress?.length,
  scaledToZero({ workload }, e, entry) {
    const [kind = '', name] = workload.split(' ')
    return listFor<Deployment>(e, entry, kind).some(
      ({ metadata, spec }) => metadata.name === name && spec.replicas === 0,
    )
  },
} satisfies CauseChecks
