import { isDeepStrictEqual } from 'node:util'
import { millis, minutes, seconds } from '../../sim/time'
import type { Scenario } from '../scenario/scenario'
import { ask, clusterWith, create, itemsAt, type Listed } from './http'
import { maskText } from './mask'
import { readRecording } from './recording'
import type { Score } from './score'

interface Step {
  readonly waitMs?: number
  readonly settle?: boolean
  /**
   * The path of a pod list, whose first pod by name is deleted. `patchOne` and `evictOne` choose
   * their pod in the same way.
   */
  readonly deleteOne?: string
  readonly patchOne?: string
  readonly evictOne?: string
  readonly method?: string
  readonly path?: string
  readonly type?: string
  readonly body?: unknown
}

interface RecordedEvent {
  readonly kind: string
  readonly type: string
  readonly reason: string
  readonly message: string
}

interface Behaviour {
  readonly name: string
  readonly namespace: string
  readonly steps: readonly Step[]
  readonly objects: readonly (Listed & { readonly kind: string })[]
  readonly events: readonly RecordedEvent[]
}

const listed: { readonly [group: string]: string } = {
  'api/v1':
    'pods services endpoints serviceaccounts configmaps resourcequotas replicationcontrollers',
  'apis/apps/v1': 'deployments replicasets statefulsets daemonsets controllerrevisions',
  'apis/batch/v1': 'jobs cronjobs',
  'apis/discovery.k8s.io/v1': 'endpointslices',
  'apis/policy/v1': 'poddisruptionbudgets',
  'apis/autoscaling/v2': 'horizontalpodautoscalers',
}

function everything(c: Scenario, namespace: string): Behaviour['objects'] {
  return Object.entries(listed).flatMap(([group, resources]) =>
    resources.split(' ').flatMap((kind) => {
      const path = `/${group}/namespaces/${namespace}/${kind}`
      return itemsAt(c, path).map((object) => ({ ...object, kind }))
    }),
  )
}

/**
 * Replays recorded workloads on four workers, and compares the final objects and the controllers'
 * Events with the recording.
 */
export function replayBehaviours(directory: string, score: Score): void {
  for (const behaviour of readRecording<readonly Behaviour[]>(directory, 'behaviours.json') ?? []) {
    const { name, namespace, steps } = behaviour
    const c = clusterWith(4, [namespace])
    for (const step of withImages(steps)) perform(c, namespace, step)
    const [want, got] = [behaviour.objects, everything(c, namespace)].map((objects) =>
      objects.map((object) => JSON.stringify(outcome(object, namespace))).sort(),
    ) as [string[], string[]]
    score.count('behaviours final', isDeepStrictEqual(want, got), () => missing(name, want, got))
    compareEvents(c, behaviour, score)
  }
}

/**
 * Long-running images that Kubarium knows. They replace the recorded images, because the recorded
 * nodes ran any image indefinitely, whatever its name.
 */
const servers = ['1.25', '1.26', '1.27', '1.28', '1.29'].map((tag) => `nginx:${tag}`)

/** Replaces each distinct image in the recorded steps with one of `serverImages`, round-robin. */
function withImages(steps: readonly Step[]): readonly Step[] {
  const names = new Map<string, string>()
  const text = JSON.stringify(steps).replace(/"image":"([^"]*)"/g, (_, name: string) => {
    if (!names.has(name)) names.set(name, servers[names.size % servers.length] as string)
    return `"image":"${names.get(name)}"`
  })
  return JSON.parse(text) as readonly Step[]
}

function missing(name: string, want: readonly string[], got: readonly string[]): string {
  const [less, more] = [
    want.filter((text) => !got.includes(text)),
    got.filter((text) => !want.includes(text)),
  ]
  return `${name}: want ${less.slice(0, 4).join(' ')}, got ${more.slice(0, 4).join(' ')}`
}

function perform(c: Scenario, namespace: string, step: Step): void {
  if (step.waitMs) c.advance(millis(step.waitMs))
  else if (step.settle) settle(c, namespace)
  const inPlace = <T>(value: T): T =>
    JSON.parse(
      JSON.stringify(value ?? null)
        .replaceAll('NS', namespace)
        .replaceAll('NODE1', 'worker-1'),
    )
  const pods = step.deleteOne ?? step.patchOne ?? step.evictOne
  if (pods !== undefined) {
    const name = itemsAt(c, inPlace(pods))
      .map(({ metadata }) => metadata.name)
      .sort()[0]
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`
    const contentType = 'application/merge-patch+json'
    if (step.deleteOne) ask(c, { method: 'DELETE', path })
    else if (step.patchOne) ask(c, { method: 'PATCH', path, contentType, body: step.body })
    else {
      const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } }
      create(c, `${path}/eviction`, eviction)
    }
  } else if (step.method && step.path) {
    const { method, path, type: contentType, body } = step
    ask(c, { method, path: inPlace(path), contentType, body: body && inPlace(body) })
  }
}

const quiet = seconds(3)
const settleMax = minutes(1)

/**
 * Advances virtual time until no object in the namespace has changed for `quietPeriod`, or until
 * the timeout.
 */
function settle(c: Scenario, namespace: string): void {
  const end = c.now + settleMax
  let [before, since] = ['', c.now]
  while (c.now < end && c.now - since < quiet) {
    const versions = everything(c, namespace)
      .map(({ metadata }) => metadata.resourceVersion)
      .join()
    if (versions !== before) [before, since] = [versions, c.now]
    c.advance(millis(700))
  }
}

const counts = [
  'replicas',
  'readyReplicas',
  'updatedReplicas',
  'availableReplicas',
  'unavailableReplicas',
  'currentReplicas',
  'fullyLabeledReplicas',
  'numberReady',
  'desiredNumberScheduled',
  'updatedNumberScheduled',
  'active',
  'ready',
  'terminating',
  'succeeded',
  'failed',
  'currentHealthy',
  'desiredHealthy',
  'disruptionsAllowed',
  'expectedPods',
  'observedGeneration',
  'hard',
  'used',
]

interface Condition {
  readonly type: string
  readonly status: string
  readonly reason?: string
}

/** Extracts the fields of an object that must match the recording. */
function outcome(object: Behaviour['objects'][number], namespace: string): unknown {
  const { kind, metadata, spec, status, endpoints, ports, revision } = object as {
    kind: string
    metadata: {
      name: string
      deletionTimestamp?: string
      ownerReferences?: { kind: string; name: string; controller?: boolean }[]
      annotations?: { [name: string]: string }
    }
    spec?: { replicas?: number }
    status?: { [field: string]: unknown; conditions?: Condition[]; phase?: string }
    endpoints?: { conditions?: { ready?: boolean } }[]
    ports?: unknown
    revision?: number
  }
  const named = (text: string) => maskText(text.replaceAll(namespace, 'NS'))
  const conditions = status?.conditions ?? []
  const owners = metadata.ownerReferences ?? []
  return {
    kind,
    name: named(metadata.name),
    replicas: spec?.replicas,
    isDeleted: !!metadata.deletionTimestamp,
    owners: owners.map((owner) => [owner.kind, named(owner.name), owner.controller ?? false]),
    revision: metadata.annotations?.['deployment.kubernetes.io/revision'] ?? revision,
    ports: kind === 'endpointslices' ? ports : undefined,
    ready: endpoints?.filter((endpoint) => endpoint.conditions?.ready).length,
    phase: kind === 'pods' ? status?.phase : undefined,
    status: counts.map((field) => status?.[field] ?? null),
    conditions:
      kind === 'pods'
        ? conditions.some(({ type, status: value }) => type === 'Ready' && value === 'True')
        : conditions.map(({ type, status: value, reason }) => `${type} ${value} ${reason}`).sort(),
  }
}

/**
 * Event reasons that are not compared: those of the kubelet, the scheduler and Kubarium itself, and
 * the scaling steps of a rollout, whose number depends on timing.
 */
const chatter = new Set(
  'Pulling Pulled Created Started Killing BackOff Scheduled ScalingReplicaSet NodeNotReady Simulated'.split(
    ' ',
  ),
)

function compareEvents(c: Scenario, { name, namespace, events }: Behaviour, score: Score): void {
  const own = itemsAt(c, `/api/v1/namespaces/${namespace}/events`)
    .toSorted((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
    .map((event) => {
      const { involvedObject, ...rest } = event as unknown as RecordedEvent & {
        involvedObject: { kind: string }
      }
      return { ...rest, kind: involvedObject.kind }
    })
  const text = ({ kind, type, reason, message = '' }: RecordedEvent) =>
    `${kind} ${type} ${reason}: ${maskText(message.replaceAll(namespace, 'NS'))}`
      .replace(/(hollow|worker|node)-\d+/g, 'NODE')
      .replace(/s-\d\b/g, 's-N')
  const said = (list: readonly RecordedEvent[]) =>
    [...new Set(list.filter(({ reason }) => !chatter.has(reason)).map(text))].sort()
  const [want, got] = [said(events), said(own)]
  score.count('behaviours messages', isDeepStrictEqual(want, got), () => missing(name, want, got))
  const steps = (list: readonly RecordedEvent[]) =>
    list
      .filter(({ reason }) => reason === 'ScalingReplicaSet')
      .map(text)
      .slice(0, 3)
  const [first, firstOwn] = [steps(events), steps(own)]
  if (first.length === 0) return
  const isSame = isDeepStrictEqual(first, firstOwn)
  score.count('behaviours rollout steps', isSame, () => `${name}: want ${first}, got ${firstOwn}`)
}
