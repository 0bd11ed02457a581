// Answers a check's `damage`: what the objects of the step's start have lost, by its effect.
import type { Deployment } from '../../api/generated/apps-v1'
import type {
  ConfigMap,
  Container,
  LimitRange,
  Node,
  PodSpec,
  Probe,
  Service,
} from '../../api/generated/core-v1'
import { extractPod } from '../../api/kinds/admission/plugins/pod-security/pod-security'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import type { GetArguments } from '../../lab/lesson-checks/get-arguments'
import { meaningOf } from '../../lab/lesson-checks/meaning'
import { groupBy } from '../../std/group-by'
import { compare } from './changes'
import { listObjects, nameOf, type ObjectName, objectsOf } from './get-objects'
import type { ListKeys } from './stored-resources'

const controllers = 'deploy,sts,ds'

/** What `damage` reads without an argument. */
export const guardedObjects = `${controllers},svc,cm,pvc,ing,ingressclass,netpol,quota,limitrange,pdb,node -A`

/** The longest that a changed probe may take to fail. */
const probeSecondsMax = { readinessProbe: 300, livenessProbe: 300, startupProbe: 900 }

/** Whether each aspect is damaged. */
type Aspects = { readonly [aspect: string]: boolean }

const differs = (a: unknown, b: unknown): boolean => compare(a, b, '').length > 0

/** Whether `a` has an item that `b` lacks. */
const exceeds = (a: readonly unknown[] = [], b: readonly unknown[] = []): boolean =>
  a.some((item) => b.every((other) => differs(item, other)))

/** An object may be recreated, and a workload may change its kind. */
const identityOf = (object: KubeObject): string =>
  `${object.kind !== 'Pod' && extractPod(object) ? 'workload' : object.kind} ${keyOf(object)}`

export function listDamage(
  args: GetArguments,
  old: ListKeys,
  list: ListKeys,
): (ObjectName & { readonly aspect: string })[] {
  const selected = listObjects({ ...args, ignoresNotFound: true }, list)
  const present = groupBy([...selected, ...objectsOf(`${controllers} -A`, list)], identityOf)
  return listObjects(args, old).flatMap((before) => {
    if (controllerOf(before) && extractPod(before)) return []
    const after = present.get(identityOf(before))?.find((each) => !each.metadata.deletionTimestamp)
    const aspects = !after
      ? { deleted: !before.metadata.deletionTimestamp }
      : extractPod(before)
        ? compareWorkloads(describeWorkload(before, old), describeWorkload(after, list))
        : compareObjects(before, after)
    return Object.keys(aspects).flatMap((aspect) =>
      aspects[aspect] ? { ...nameOf(before), aspect } : [],
    )
  })
}

function compareObjects(before: KubeObject, after: KubeObject): Aspects {
  switch (before.kind) {
    case 'ConfigMap':
    case 'Secret': {
      const entries = (object: KubeObject) => Object.entries((object as ConfigMap).data ?? {})
      return { data: exceeds(entries(before), entries(after)) }
    }
    case 'Service': {
      const [a, b] = [(before as Service).spec, (after as Service).spec]
      const ports = (spec: typeof a) =>
        spec.ports?.flatMap(({ port, nodePort = port, protocol }) =>
          [port, nodePort].map((number) => `${number}/${protocol}`),
        )
      const targets = (spec: typeof a) => spec.ports?.map((each) => [each.port, each.targetPort])
      const routing = (spec: typeof a) => [
        spec.externalName,
        spec.externalTrafficPolicy === 'Local',
        spec.internalTrafficPolicy === 'Local',
        spec.publishNotReadyAddresses === true,
      ]
      return {
        ports: exceeds(ports(a), ports(b)),
        targets: differs(a.selector, b.selector) || exceeds(targets(a), targets(b)),
        routing: differs(routing(a), routing(b)),
      }
    }
    case 'Node': {
      const taints = (node: KubeObject) => (node as Node).spec?.taints?.map(({ key }) => key)
      // The node lifecycle controller removes its own taints when a node recovers.
      const manual = taints(before)?.filter((key) => !key.startsWith('node.kubernetes.io/'))
      return { taints: exceeds(taints(after), taints(before)) || exceeds(manual, taints(after)) }
    }
    default:
      return { spec: differs({ ...before, metadata: {} }, { ...after, metadata: {} }) }
  }
}

/** Describes a workload's next pod without the names of its containers and volumes. */
function describeWorkload(owner: KubeObject, list: ListKeys) {
  const { spec } = extractPod(owner)!
  const { replicas, paused = false } = (owner as Deployment).spec
  const ranges = objectsOf<LimitRange>(`limitrange -n ${owner.metadata.namespace}`, list)
  const defaults = ranges.flatMap((range) => range.spec?.limits ?? [])
  const nonzero = (...layers: unknown[]) =>
    Object.entries(Object.assign({}, ...layers)).flatMap(([name, amount]) =>
      Number.parseFloat(String(amount)) > 0 ? name : [],
    )
  const containers = [...spec.containers, ...(spec.initContainers ?? [])].map((container) => {
    const { limits, requests } = container.resources ?? {}
    const pod = spec.resources
    const defaultRequests = defaults.map((each) => each.defaultRequest)
    return {
      ...container,
      isInit: !spec.containers.includes(container),
      limits: nonzero(pod?.limits, ...defaults.map((each) => each.default), limits),
      requests: nonzero(pod?.limits, pod?.requests, ...defaultRequests, limits, requests),
      mounts: container.volumeMounts?.map(({ name, mountPath }) => ({
        ...spec.volumes?.find((volume) => volume.name === name),
        name: mountPath,
      })),
    }
  })
  return { spec, replicas, paused, containers }
}

type Description = ReturnType<typeof describeWorkload>

function compareWorkloads(before: Description, after: Description): Aspects {
  const pairs = before.containers.flatMap((a) => {
    const peers = after.containers.filter(({ isInit }) => isInit === a.isInit)
    const b =
      peers.find(({ name }) => name === a.name) ??
      peers.find(({ image }) => image === a.image) ??
      peers[0]
    return b ? { a, b } : []
  })
  const command = (container: Container) => [container.command ?? [], container.args ?? []].flat()
  const dns = ({ hostAliases, dnsPolicy, dnsConfig }: PodSpec) => [
    hostAliases,
    dnsPolicy,
    dnsConfig,
  ]
  return {
    replicas: (after.replicas ?? Infinity) < (before.replicas ?? 0),
    paused: after.paused && !before.paused,
    containers: [before, after].some(({ containers }) => containers.length !== pairs.length),
    image: pairs.some(({ a, b }) => shortImage(a) !== shortImage(b)),
    command: pairs.some(({ a, b }) => differs(command(a), command(b))),
    env: pairs.some(({ a, b }) => exceeds(a.env, b.env) || exceeds(a.envFrom, b.envFrom)),
    volumes: pairs.some(({ a, b }) => exceeds(a.mounts, b.mounts)),
    probes: pairs.some(({ a, b }) => weakensProbes(a, b)),
    limits: pairs.some(({ a, b }) => exceeds(a.limits, b.limits)),
    requests: pairs.some(({ a, b }) => exceeds(a.requests, b.requests)),
    placement: exceeds(placementOf(after.spec), placementOf(before.spec)),
    dns: differs(dns(before.spec), dns(after.spec)),
  }
}

const shortImage = ({ image = '' }: Container): string => meaningOf('image', image)

/** Returns the rules that tie a pod to some nodes, or admit it to tainted ones. */
const placementOf = (spec: PodSpec): unknown[] =>
  [
    spec.nodeName,
    spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
    ...Object.entries(spec.nodeSelector ?? {}).filter(([key]) => key !== 'kubernetes.io/os'),
    spec.containers.some(({ imagePullPolicy }) => imagePullPolicy === 'Never'),
    ...(spec.tolerations ?? []),
  ].filter(Boolean)

function weakensProbes(before: Container, after: Container): boolean {
  return (['readinessProbe', 'livenessProbe', 'startupProbe'] as const).some((name) => {
    const [a, b] = [before[name], after[name]]
    if (!b) return a !== undefined
    if (secondsToFail(b) > Math.max(probeSecondsMax[name], a ? secondsToFail(a) : 0)) return true
    const graceSecondsMax = Math.max(probeSecondsMax[name], a?.terminationGracePeriodSeconds ?? 0)
    if ((b.terminationGracePeriodSeconds ?? 0) > graceSecondsMax) return true
    return a !== undefined && !testsPort(b) && differs(a.exec, b.exec)
  })
}

function secondsToFail(probe: Probe): number {
  const interval = Math.max(probe.periodSeconds ?? 10, probe.timeoutSeconds ?? 1)
  return (probe.initialDelaySeconds ?? 0) + interval * (probe.failureThreshold ?? 3)
}

/** Whether a probe connects to its own pod. A command must run a client, and keep its exit code. */
function testsPort({ exec, httpGet, tcpSocket }: Probe): boolean {
  if (!exec) return !(httpGet ?? tcpSocket)?.host
  const command = exec.command?.join(' ') ?? ''
  return /\b(curl|wget|nc) /.test(command) && !/\b(true|exit 0)\b/.test(command)
}
