import { isDeepStrictEqual } from 'node:util'
import { millis, minutes, seconds } from '#engine/sim/time'
import type { Scenario } from '../../scenario/scenario'
import { bootGoldenCluster, createObject, type ListedObject, listItems, sendRequest } from './http'
import { maskText } from './mask'
import { readRecording } from './recording'
import type { GoldenScore } from './score'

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
  readonly objects: readonly (ListedObject & { readonly kind: string })[]
  readonly events: readonly RecordedEvent[]
}

const resourcesByGroup: { readonly [group: string]: string } = {
  'api/v1':
    'pods services endpoints serviceaccounts configmaps resourcequotas replicationcontrollers',
  'apis/apps/v1': 'deployments replicasets statefulsets daemonsets controllerrevisions',
  'apis/batch/v1': 'jobs cronjobs',
  'apis/discovery.k8s.io/v1': 'endpointslices',
  'apis/policy/v1': 'poddisruptionbudgets',
  'apis/autoscaling/v2': 'horizontalpodautoscalers',
}

function listAllObjects(scenario: Scenario, namespace: string): Behaviour['objects'] {
  return Object.entries(resourcesByGroup).flatMap(([group, resources]) =>
    resources.split(' ').flatMap((kind) => {
      const path = `/${group}/namespaces/${namespace}/${kind}`
      return listItems(scenario, path).map((object) => ({ ...object, kind }))
    }),
  )
}

/**
 * Replays recorded workloads on four workers, and compares the final objects and the controllers'
 * Events with the recording.
 */
export function replayBehaviours(directory: string, score: GoldenScore): void {
  for (const behaviour of readRecording<readonly Behaviour[]>(directory, 'behaviours.json') ?? []) {
    const { name, namespace, steps } = behaviour
    const scenario = bootGoldenCluster(4, [namespace])
    for (const step of substituteImages(steps)) performStep(scenario, namespace, step)
    const [want, got] = [behaviour.objects, listAllObjects(scenario, namespace)].map((objects) =>
      objects.map((object) => JSON.stringify(comparedFields(object, namespace))).sort(),
    ) as [string[], string[]]
    score.count('behaviours final', isDeepStrictEqual(want, got), () =>
      describeDifference(name, want, got),
    )
    compareEvents(scenario, behaviour, score)
  }
}

/**
 * Long-running images that Kubarium knows. They replace the recorded images, because the recorded
 * nodes ran any image indefinitely, whatever its name.
 */
const serverImages = ['1.25', '1.26', '1.27', '1.28', '1.29'].map((tag) => `nginx:${tag}`)

/** Replaces each distinct image in the recorded steps with one of `serverImages`, round-robin. */
function substituteImages(steps: readonly Step[]): readonly Step[] {
  const names = new Map<string, string>()
  const text = JSON.stringify(steps).replace(/"image":"([^"]*)"/g, (_, name: string) => {
    if (!names.has(name)) names.set(name, serverImages[names.size % serverImages.length] as string)
    return `"image":"${names.get(name)}"`
  })
  return JSON.parse(text) as readonly Step[]
}

function describeDifference(name: string, want: readonly string[], got: readonly string[]): string {
  const [missingItems, unexpectedItems] = [
    want.filter((text) => !got.includes(text)),
    got.filter((text) => !want.includes(text)),
  ]
  return `${name}: want ${missingItems.slice(0, 4).join(' ')}, got ${unexpectedItems.slice(0, 4).join(' ')}`
}

function performStep(scenario: Scenario, namespace: string, step: Step): void {
  if (step.waitMs) scenario.advance(millis(step.waitMs))
  else if (step.settle) settle(scenario, namespace)
  const substituteNames = <T>(value: T): T =>
    JSON.parse(
      JSON.stringify(value ?? null)
        .replaceAll('NS', namespace)
        .replaceAll('NODE1', 'worker-1'),
    )
  const pods = step.deleteOne ?? step.patchOne ?? step.evictOne
  if (pods !== undefined) {
    const name = listItems(scenario, substituteNames(pods))
      .map(({ metadata }) => metadata.name)
      .sort()[0]
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`
    const contentType = 'application/merge-patch+json'
    if (step.deleteOne) sendRequest(scenario, { method: 'DELETE', path })
    else if (step.patchOne)
      sendRequest(scenario, { method: 'PATCH', path, contentType, body: step.body })
    else {
      const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } }
      createObject(scenario, `${path}/eviction`, eviction)
    }
  } else if (step.method && step.path) {
    const { method, path, type: contentType, body } = step
    sendRequest(scenario, {
      method,
      path: substituteNames(path),
      contentType,
      body: body && substituteNames(body),
    })
  }
}

const quietPeriod = seconds(3)
const settleTimeout = minutes(1)

/**
 * Advances virtual time until no object in the namespace has changed for `quietPeriod`, or until
 * the timeout.
 */
function settle(scenario: Scenario, namespace: string): void {
  const deadline = scenario.now + settleTimeout
  let [lastVersions, lastChange] = ['', scenario.now]
  while (scenario.now < deadline && scenario.now - lastChange < quietPeriod) {
    const versions = listAllObjects(scenario, namespace)
      .map(({ metadata }) => metadata.resourceVersion)
      .join()
    if (versions !== lastVersions) [lastVersions, lastChange] = [versions, scenario.now]
    scenario.advance(millis(700))
  }
}

const comparedStatusFields = [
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
function comparedFields(object: Behaviour['objects'][number], namespace: string): unknown {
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
  const maskName = (text: string) => maskText(text.replaceAll(namespace, 'NS'))
  const conditions = status?.conditions ?? []
  const owners = metadata.ownerReferences ?? []
  return {
    kind,
    name: maskName(metadata.name),
    replicas: spec?.replicas,
    isDeleted: !!metadata.deletionTimestamp,
    owners: owners.map((owner) => [owner.kind, maskName(owner.name), owner.controller ?? false]),
    revision: metadata.annotations?.['deployment.kubernetes.io/revision'] ?? revision,
    ports: kind === 'endpointslices' ? ports : undefined,
    ready: endpoints?.filter((endpoint) => endpoint.conditions?.ready).length,
    phase: kind === 'pods' ? status?.phase : undefined,
    status: comparedStatusFields.map((field) => status?.[field] ?? null),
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
const ignoredReasons = new Set(
  'Pulling Pulled Created Started Killing BackOff Scheduled ScalingReplicaSet NodeNotReady Simulated'.split(
    ' ',
  ),
)

function compareEvents(
  scenario: Scenario,
  { name, namespace, events }: Behaviour,
  score: GoldenScore,
): void {
  const actualEvents = listItems(scenario, `/api/v1/namespaces/${namespace}/events`)
    .toSorted((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
    .map((event) => {
      const { involvedObject, ...rest } = event as unknown as RecordedEvent & {
        involvedObject: { kind: string }
      }
      return { ...rest, kind: involvedObject.kind }
    })
  const formatEvent = ({ kind, type, reason, message = '' }: RecordedEvent) =>
    `${kind} ${type} ${reason}: ${maskText(message.replaceAll(namespace, 'NS'))}`
      .replace(/(hollow|worker|node)-\d+/g, 'NODE')
      .replace(/s-\d\b/g, 's-N')
  const distinctMessages = (list: readonly RecordedEvent[]) =>
    [...new Set(list.filter(({ reason }) => !ignoredReasons.has(reason)).map(formatEvent))].sort()
  const [want, got] = [distinctMessages(events), distinctMessages(actualEvents)]
  score.count('behaviours messages', isDeepStrictEqual(want, got), () =>
    describeDifference(name, want, got),
  )
  const firstScalingSteps = (list: readonly RecordedEvent[]) =>
    list
      .filter(({ reason }) => reason === 'ScalingReplicaSet')
      .map(formatEvent)
      .slice(0, 3)
  const [wantSteps, gotSteps] = [firstScalingSteps(events), firstScalingSteps(actualEvents)]
  if (wantSteps.length === 0) return
  const isSame = isDeepStrictEqual(wantSteps, gotSteps)
  score.count(
    'behaviours rollout steps',
    isSame,
    () => `${name}: want ${wantSteps}, got ${gotSteps}`,
  )
}
