// Proposes goals from the difference between a step's start and its end.
import type { Node } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { selectorMatches } from '../../api/machinery/selectors'
import type { KubeObject } from '../../api/object'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { jsonEqual } from '../../std/json-equal'
import { fieldOf } from '../../std/plain-object'
import { celString, fieldGoals } from './field-goals'
import { namespaceFlag } from './generated-names'
import { idOf, type PodSummary, type Snapshot } from './recording'

export interface Goal {
  readonly sentence: string
  readonly check: string
  /** A name for `focus` in `Show`. Undefined if the goal has no place on the stage. */
  readonly focus?: string | undefined
}

/** A goal, and whether it holds in a snapshot. */
type Fact = readonly [sentence: string, check: string, holds: (snapshot: Snapshot) => unknown]

interface Difference {
  readonly before: Snapshot
  readonly after: Snapshot
}

const fieldAt = (object: unknown, path: string): unknown => path.split('.').reduce(fieldOf, object)
const find = ({ objects }: Snapshot, id: string) => objects.find((other) => idOf(other) === id)
const argsOf = ({ kind = '', metadata }: KubeObject): string =>
  `${kind.toLowerCase()}/${metadata.name}${namespaceFlag(metadata.namespace)}`

/** Each goal is false in `before`, and true in `after`. */
export function proposeGoals(difference: Difference): readonly Goal[] {
  const { before, after } = difference
  const objects = new Map(
    [...before.objects, ...after.objects].map((object) => [idOf(object), object]),
  )
  return [
    ...after.machines.flatMap(({ id }) =>
      newlyTrue(machineFacts(id, before), difference).map((goal) => ({
        ...goal,
        focus: machineFocus(after, id),
      })),
    ),
    ...newlyTrue(networkFacts, difference).map((goal) => ({ ...goal, focus: 'machines' })),
    ...[...objects.values()].flatMap((object) => objectGoals(object, difference)),
    ...newlyTrue(trafficFacts, difference).map((goal) => ({ ...goal, focus: 'visitors' })),
  ]
}

/** The other workers stay in view, because pods move to them. */
const machineFocus = ({ machines }: Snapshot, id: string): string =>
  machines.some((machine) => machine.id === id && machine.role === 'worker')
    ? 'workers'
    : 'machines'

const newlyTrue = (facts: readonly Fact[], { before, after }: Difference): readonly Goal[] =>
  facts
    .filter(([, , holds]) => !holds(before) && holds(after))
    .map(([sentence, check]) => ({ sentence, check }))

function machineFacts(id: string, before: Snapshot): readonly Fact[] {
  const machine = ({ machines }: Snapshot) => machines.find((other) => other.id === id)
  const check = (test: string) => `lab.machines.exists(m, m.id == '${id}' && ${test})`
  const wasOn = machine(before)?.power === 'on'
  return [
    [`${id} is powered off`, check("m.power == 'off'"), (now) => machine(now)?.power === 'off'],
    [`${id} is powered on`, check("m.power == 'on'"), (now) => machine(now)?.power === 'on'],
    [
      `${id} has restarted`,
      check("m.power == 'on' && m.since > lab.atStart.time"),
      (now) =>
        wasOn && machine(now)?.power === 'on' && machine(now)?.since !== machine(before)?.since,
    ],
  ]
}

const hasLinkFault = ({ machines }: Snapshot) => machines.some(({ links }) => links.length > 0)
const answersAll = ({ traffic }: Snapshot) =>
  traffic.length > 0 && traffic.every(({ answered, failed }) => answered > 0 && failed === 0)

const trafficFacts: readonly Fact[] = [
  [
    'Visitors get answers',
    'lab.traffic.size() > 0 && lab.traffic.all(t, t.recent.answered > 0 && t.recent.failed == 0)',
    answersAll,
  ],
  [
    'Visitors get errors',
    'lab.traffic.exists(t, t.recent.failed > 0)',
    ({ traffic }) => traffic.some(({ failed }) => failed > 0),
  ],
  ['No visitors are sent', 'lab.traffic.size() == 0', ({ traffic }) => traffic.length === 0],
]

const networkFacts: readonly Fact[] = [
  ['A network link is cut or slow', 'lab.machines.exists(m, m.links.size() > 0)', hasLinkFault],
  [
    'All network links work',
    'lab.machines.all(m, m.links.size() == 0)',
    (now) => !hasLinkFault(now),
  ],
]

function objectGoals(object: KubeObject, difference: Difference): readonly Goal[] {
  const { kind = '', metadata } = object
  const [old, now] = [find(difference.before, idOf(object)), find(difference.after, idOf(object))]
  const args = argsOf(object)
  const name = kind === 'Node' ? metadata.name : `${kind} ${metadata.name}`
  const lookUp = `get(${celString(`${args} --ignore-not-found`)})`
  const goals: Goal[] = []
  if (!now) goals.push({ sentence: `${name} is deleted`, check: `${lookUp} == null` })
  else if (!old) goals.push({ sentence: `${name} exists`, check: `${lookUp} != null` })
  else if (old.metadata.uid !== now.metadata.uid) {
    const check = `changes(${celString(args)}).exists(c, c.type == 'created')`
    goals.push({ sentence: `${name} is created again`, check })
  }
  for (const { predicate, check } of old && now ? fieldGoals(old, now, args) : []) {
    // A Secret's value is in base64, which means nothing to a reader.
    const text =
      kind === 'Secret' ? predicate.replace(/ set to .*/, ' set to the new value') : predicate
    goals.push({ sentence: `${name} ${text}`, check })
  }
  if (now) goals.push(...newlyTrue([...statusFacts(now), ...podFacts(now, difference)], difference))
  const focus =
    kind === 'Node' ? machineFocus(difference.after, metadata.name) : metadata.namespace && args
  return goals.map((goal) => ({ ...goal, focus }))
}

const readyFields: { readonly [kind: string]: readonly [ready: string, wanted: string] } = {
  Deployment: ['readyReplicas', 'spec.replicas'],
  StatefulSet: ['readyReplicas', 'spec.replicas'],
  ReplicaSet: ['readyReplicas', 'spec.replicas'],
  DaemonSet: ['numberReady', 'status.desiredNumberScheduled'],
}

function statusFacts(object: KubeObject): readonly Fact[] {
  const {
    kind = '',
    metadata: { name, namespace },
  } = object
  const get = `get(${celString(argsOf(object))})`
  const own = (snapshot: Snapshot) => find(snapshot, idOf(object)) as Node | undefined
  const status = (snapshot: Snapshot, field: string) => fieldAt(own(snapshot), `status.${field}`)
  const ready = `${get}.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')`
  if (kind === 'Pod') return [[`Pod ${name} is ready`, ready, (now) => isReady(own(now))]]
  if (kind === 'Job')
    return [
      [
        `Job ${name} is complete`,
        `has(${get}.status.completionTime)`,
        (now) => status(now, 'completionTime'),
      ],
    ]
  if (kind === 'PersistentVolumeClaim') {
    return [
      [
        `The claim ${name} is bound`,
        `${get}.status.phase == 'Bound'`,
        (now) => status(now, 'phase') === 'Bound',
      ],
    ]
  }
  if (kind === 'Node') {
    const staysOnNode = ({ ownerKind }: PodSummary) =>
      ownerKind === 'DaemonSet' || ownerKind === 'Node'
    const pods = `get('pods -A --field-selector spec.nodeName=${name}').items`
    return [
      [`${name} is Ready`, ready, (now) => isReady(own(now))],
      [`${name} is NotReady`, `!${ready}`, (now) => own(now) && !isReady(own(now))],
      [
        `${name} is drained`,
        `has(${get}.spec.unschedulable) && ${pods}.all(p, p.metadata.ownerReferences[0].kind in ['DaemonSet', 'Node'])`,
        (now) =>
          own(now)?.spec.unschedulable &&
          now.pods.every((pod) => pod.node !== name || staysOnNode(pod)),
      ],
    ]
  }
  const [field, wantedPath] = readyFields[kind] ?? []
  if (!field || !wantedPath || isSystemNamespace(namespace)) return []
  // A lower count would depend on where the pods run, which differs from cluster to cluster.
  const wanted = fieldAt(object, wantedPath)
  const sentence = `${name} has ${wanted} ready ${wanted === 1 ? 'replica' : 'replicas'}`
  const check = `${get}.status.?${field}.orValue(0) == ${wanted}`
  return [[sentence, check, (now) => own(now) && (status(now, field) ?? 0) === wanted]]
}

/** The facts on a workload whose pods are all ready at the step's end. */
function podFacts(object: KubeObject, { before, after }: Difference): readonly Fact[] {
  const { name, namespace } = object.metadata
  const [field, wantedPath] = readyFields[object.kind ?? ''] ?? []
  const old = find(before, idOf(object))
  const wanted = wantedPath && fieldAt(object, wantedPath)
  if (!old || !wanted || fieldAt(object, `status.${field}`) !== wanted) return []
  const args = celString(argsOf(object))
  const check = (test: string) => `workloads(${args}).all(w, w.ready == ${wanted} && ${test})`
  const selector = fieldAt(object, 'spec.selector') as Parameters<typeof selectorMatches>[0]
  const podsIn = ({ pods }: Snapshot) =>
    pods.filter(
      ({ metadata }) =>
        metadata.namespace === namespace && selectorMatches(selector, metadata.labels),
    )
  const isIn = (snapshot: Snapshot) => (pod: PodSummary) =>
    snapshot.pods.some(({ metadata }) => metadata.uid === pod.metadata.uid)
  if (!jsonEqual(fieldAt(old, 'spec.template'), fieldAt(object, 'spec.template'))) {
    const test = `w.isRolledOut && w.template != atStart(workloads(${args})[0].template)`
    return [
      [
        `${name} has rolled out its new pods`,
        check(test),
        (now) => !podsIn(now).some(isIn(before)),
      ],
    ]
  }
  // A machine's fault, restart or drain hits other pods in another cluster.
  const isUsable = (id: string | undefined) => (snapshot: Snapshot) => {
    const node = find(snapshot, `Node/${id}`) as Node | undefined
    const since = ({ machines }: Snapshot) => machines.find((machine) => machine.id === id)?.since
    return isReady(node) && !node?.spec.unschedulable && since(snapshot) === since(before)
  }
  const isUndisturbed = podsIn(before).every(({ node }) => [before, after].every(isUsable(node)))
  if (!isUndisturbed || fieldAt(old, `status.${field}`) !== wanted) return []
  const replaced = podsIn(after).filter((pod) => !isIn(before)(pod)).length
  const isNew = `old('pods${namespaceFlag(namespace)}').items.all(o, o.metadata.uid != p.metadata.uid)`
  const restarts = 'pods.map(p, p.status.containerStatuses.map(c, c.restartCount).sum()).sum()'
  const restartsIn = (snapshot: Snapshot) =>
    podsIn(snapshot).reduce((sum, pod) => sum + pod.restarts, 0)
  return [
    [
      replaced === 1
        ? `A pod of ${name} has been replaced`
        : `${replaced} pods of ${name} have been replaced`,
      check(`w.pods.filter(p, ${isNew}).size() >= ${replaced}`),
      (now) => !podsIn(now).every(isIn(before)),
    ],
    [
      `A container of ${name} has restarted`,
      check(`w.${restarts} > atStart(workloads(${args})[0].${restarts})`),
      (now) => restartsIn(now) > restartsIn(before),
    ],
  ]
}
