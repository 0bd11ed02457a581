// Proposes goals from the difference between a step's start and its end.
import type { Node } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { selectorMatches } from '#engine/api/machinery/selectors'
import type { KubeObject } from '#engine/api/object'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { fieldOf } from '#engine/std/plain-object'
import { celString } from './cel-text'
import { effectOf, rightsGoals } from './effect-goals'
import { fieldGoals } from './field-goals'
import { argsOf, namespaceFlag } from './generated-names'
import {
  type Difference,
  find,
  type Goal,
  idOf,
  manifestIn,
  type PodSummary,
  type RecordedState,
} from './recording'

/** A goal, and whether it holds in a snapshot. */
type Fact = readonly [sentence: string, check: string, holds: (snapshot: RecordedState) => unknown]

const fieldAt = (object: unknown, path: string): unknown => path.split('.').reduce(fieldOf, object)

/** Each goal is true in `after`. The rehearsal removes the few that are true in `before` too. */
export function proposeGoals(difference: Difference): readonly Goal[] {
  const { before, after } = difference
  const objects = new Map(
    [...before.objects, ...after.objects].map((object) => [idOf(object), object]),
  )
  return [
    ...after.machines.flatMap(({ id }) =>
      newlyTrue(machineFacts(id, before), difference, 'the other machines').map((goal) => ({
        ...goal,
        focus: machineFocus(after, id),
      })),
    ),
    ...newlyTrue(networkFacts, difference, 'which links changed, or how').map((goal) => ({
      ...goal,
      focus: 'machines',
    })),
    ...[...objects.values()].flatMap((object) => objectGoals(object, difference)),
    ...rightsGoals(difference),
    ...newlyTrue(trafficFacts, difference, 'the address, or which app responds').map((goal) => ({
      ...goal,
      focus: 'visitors',
    })),
  ]
}

/** The other workers stay in view, because pods move to them. */
const machineFocus = ({ machines }: RecordedState, id: string): string =>
  machines.some((machine) => machine.id === id && machine.role === 'worker')
    ? 'workers'
    : 'machines'

const newlyTrue = (
  facts: readonly Fact[],
  { before, after }: Difference,
  unchecked: string,
): readonly Goal[] =>
  facts
    .filter(([, , holds]) => !holds(before) && holds(after))
    .map(([sentence, check]) => ({ sentence, check, unchecked }))

function machineFacts(id: string, before: RecordedState): readonly Fact[] {
  const machine = ({ machines }: RecordedState) => machines.find((other) => other.id === id)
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

const hasLinkFault = ({ machines }: RecordedState) => machines.some(({ links }) => links.length > 0)
const answersAll = ({ traffic }: RecordedState) =>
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
  const unchecked = 'anything but the name'
  if (!now) goals.push({ sentence: `${name} is deleted`, check: `${lookUp} == null`, unchecked })
  else if (!old) goals.push({ sentence: `${name} exists`, check: `${lookUp} != null`, unchecked })
  else if (old.metadata.uid !== now.metadata.uid) {
    const check = `changes(${celString(args)}).exists(c, c.type == 'created')`
    goals.push({ sentence: `${name} is created again`, check, unchecked })
  }
  if (now) {
    const possible = effectOf(now, difference)
    const effect = possible?.needsNewPods && !hasOnlyNewPods(now, difference) ? undefined : possible
    const written = manifestIn(difference.after, now)
    // A new object without a manifest is the cluster's, such as a Node or part of an add-on.
    const isOwn = old || written || 'data' in now
    const fields = isOwn
      ? fieldGoals({ before: old, after: now, written: written ?? now }, args)
      : []
    const isLasting = old !== undefined
    for (const { predicate, ...goal } of fields) {
      if (!effect?.replaces.test(goal.field))
        goals.push({ ...goal, sentence: `${name} ${predicate}`, isLasting })
    }
    if (effect) goals.push({ ...effect, isLasting })
    const hasNewTemplate = fields.some(({ isInTemplate }) => isInTemplate)
    goals.push(
      ...newlyTrue(statusFacts(now), difference, 'how it got there, or its settings'),
      ...newlyTrue(
        podFacts(now, difference, hasNewTemplate),
        difference,
        'how it was done, or what the pods run',
      ),
    )
  }
  const focus =
    kind === 'Node' ? machineFocus(difference.after, metadata.name) : metadata.namespace && args
  return goals.map((goal) => ({ ...goal, focus, title: name }))
}

function podsOf(object: KubeObject, { pods }: RecordedState): readonly PodSummary[] {
  const { namespace, uid } = object.metadata
  if (object.kind === 'Pod') return pods.filter(({ metadata }) => metadata.uid === uid)
  const selector = fieldAt(object, 'spec.selector') as Parameters<typeof selectorMatches>[0]
  return pods.filter(
    ({ metadata }) =>
      metadata.namespace === namespace && selectorMatches(selector, metadata.labels),
  )
}

const isIn = (snapshot: RecordedState) => (pod: PodSummary) =>
  snapshot.pods.some(({ metadata }) => metadata.uid === pod.metadata.uid)

function hasOnlyNewPods(object: KubeObject, { before, after }: Difference): boolean {
  const pods = podsOf(object, after)
  return (
    pods.length > 0 &&
    !pods.some(isIn(before)) &&
    statusFacts(object).every(([, , holds]) => holds(after))
  )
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
  const own = (snapshot: RecordedState) => find(snapshot, idOf(object)) as Node | undefined
  const status = (snapshot: RecordedState, field: string) =>
    fieldAt(own(snapshot), `status.${field}`)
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
function podFacts(
  object: KubeObject,
  { before, after }: Difference,
  hasNewTemplate: boolean,
): readonly Fact[] {
  const { name, namespace } = object.metadata
  const [field, wantedPath] = readyFields[object.kind ?? ''] ?? []
  const old = find(before, idOf(object))
  const wanted = wantedPath && fieldAt(object, wantedPath)
  if (!old || !wanted || fieldAt(object, `status.${field}`) !== wanted) return []
  const args = celString(argsOf(object))
  const check = (test: string) => `workloads(${args}).all(w, w.ready == ${wanted} && ${test})`
  const podsIn = (snapshot: RecordedState) => podsOf(object, snapshot)
  if (hasNewTemplate) {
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
  const isUsable = (id: string | undefined) => (snapshot: RecordedState) => {
    const node = find(snapshot, `Node/${id}`) as Node | undefined
    const since = ({ machines }: RecordedState) =>
      machines.find((machine) => machine.id === id)?.since
    return isReady(node) && !node?.spec.unschedulable && since(snapshot) === since(before)
  }
  const isUndisturbed = podsIn(before).every(({ node }) => [before, after].every(isUsable(node)))
  if (!isUndisturbed || fieldAt(old, `status.${field}`) !== wanted) return []
  const replaced = podsIn(after).filter((pod) => !isIn(before)(pod)).length
  const isNew = `old('pods${namespaceFlag(namespace)}').items.all(o, o.metadata.uid != p.metadata.uid)`
  const restarts = 'pods.map(p, p.status.containerStatuses.map(c, c.restartCount).sum()).sum()'
  const restartsIn = (snapshot: RecordedState) =>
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
