import type { Node, Pod, Taint } from '../../api/generated/core-v1'
import { seconds } from '../../sim/time'
import type { Scenario } from '../scenario/scenario'
import { ask, clusterWith, create, itemsAt } from './http'
import { differences, maskText } from './mask'
import { readRecording } from './recording'
import type { Score } from './score'

interface RecordedNode {
  readonly name: string
  readonly labels?: { readonly [key: string]: string }
  readonly taints?: readonly Taint[]
  readonly unschedulable?: boolean
  readonly notReady?: boolean
  readonly allocatable: { readonly [resource: string]: string }
  readonly images?: Node['status']['images']
}

interface RecordedPod {
  readonly name: string
  readonly nodeName: string | null
  readonly nominatedNodeName?: string
  readonly condition?: {
    readonly status: string
    readonly reason?: string
    readonly message?: string
  }
}

type PointsByNode = { readonly [node: string]: { readonly [plugin: string]: number } }

interface Placing {
  readonly name: string
  readonly nodes: readonly RecordedNode[]
  readonly before: readonly { readonly kind: string; readonly [field: string]: unknown }[]
  readonly podsInOrder: readonly Pod[]
  readonly scores?: { readonly [pod: string]: PointsByNode }
  readonly observed: {
    readonly pods: readonly RecordedPod[]
    readonly events: readonly { object: string; reason: string; message: string }[]
  }
}

const namespace = 'placing'
const core = `/api/v1/namespaces/${namespace}`

/**
 * Replays recorded scheduling cases. Each creates pods one at a time, on Node objects that have no
 * machine behind them.
 */
export function replayScheduling(directory: string, score: Score): void {
  for (const placing of readRecording<readonly Placing[]>(directory, 'scheduling.json') ?? []) {
    const c = clusterWith(0, [namespace])
    for (const object of placing.before) {
      const isClass = object.kind === 'PriorityClass'
      const path = isClass
        ? '/apis/scheduling.k8s.io/v1/priorityclasses'
        : `${core}/persistentvolumeclaims`
      create(c, path, object)
    }
    for (const node of placing.nodes) addNode(c, node)
    c.advance(seconds(1))
    for (const pod of placing.podsInOrder) place(c, placing, pod, score)
    c.advance(seconds(4))
    judge(c, placing, score)
  }
}

function addNode(c: Scenario, node: RecordedNode): void {
  const { name, labels, taints, unschedulable, allocatable, images } = node
  create(c, '/api/v1/nodes', {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels },
    spec: { taints, unschedulable },
  })
  const ready = { type: 'Ready', status: node.notReady ? 'False' : 'True', reason: 'Recorded' }
  ask(c, {
    method: 'PATCH',
    path: `/api/v1/nodes/${name}/status`,
    contentType: 'application/strategic-merge-patch+json',
    body: { status: { capacity: allocatable, allocatable, images, conditions: [ready] } },
  })
}

/**
 * Creates one pod and checks its placement. If several nodes tie for the best score, any of them is
 * correct. The pod is then recreated on the recorded node, so that a random tie-break doesn't
 * affect later pods.
 */
function place(c: Scenario, { name, scores, observed }: Placing, pod: Pod, score: Score): void {
  const path = `${core}/pods`
  create(c, path, pod)
  c.advance(seconds(1))
  const want = observed.pods.find((one) => one.name === pod.metadata.name)
  if (!want) return
  const what = `${name} ${want.name}`
  const points = scores?.[want.name] ?? {}
  const totals = Object.entries(points).map(([node, { total = 0 }]) => ({ node, total }))
  const best = Math.max(...totals.map(({ total }) => total))
  const tied = totals.filter(({ total }) => total === best).map(({ node }) => node)
  const right = want.nodeName !== null && tied.length > 1 ? tied : [want.nodeName]
  const { body } = ask(c, { method: 'GET', path: `${path}/${want.name}` })
  const node = (body as Pod).spec?.nodeName ?? null
  const isRight = right.includes(node)
  score.count('scheduling placement', isRight, () => `${what}: want ${right}, got ${node}`)
  comparePoints(c, points, what, score)
  if (node === want.nodeName || want.nodeName === null) return
  ask(c, { method: 'DELETE', path: `${path}/${want.name}?gracePeriodSeconds=0` })
  create(c, path, { ...pod, spec: { ...pod.spec, nodeName: want.nodeName } })
  c.advance(seconds(1))
}

/**
 * The plugin whose score is not compared, because DynamicResources has no effect on pods without
 * resource claims.
 */
const silent = 'DynamicResources'

function comparePoints(c: Scenario, want: PointsByNode, what: string, score: Score): void {
  const name = what.split(' ').at(-1) as string
  const inspection = c.cluster.inspect({ kind: 'pod', namespace, name })
  const rated = inspection?.kind === 'pod' ? (inspection.decision?.scores ?? []) : []
  for (const [node, { total, ...points }] of Object.entries(want)) {
    const got = rated.find((one) => one.node === node)
    const { [silent]: _, ...spoken } = points
    const wrong = differences({ total, ...spoken }, { total: got?.total, ...got?.points })
    score.count('scheduling points', wrong.length === 0, () => `${what} on ${node}: ${wrong}`)
  }
}

const eventText = (message: string) => maskText(message.replace(/by pod \S+/, 'by pod *'))

function judge(c: Scenario, placing: Placing, score: Score): void {
  const pods = itemsAt(c, `${core}/pods`) as unknown as readonly Pod[]
  for (const want of placing.observed.pods) {
    const got = pods.find(({ metadata }) => metadata.name === want.name)
    const what = `${placing.name} ${want.name}`
    const isNominated = !!got?.status.nominatedNodeName
    if (want.nominatedNodeName || isNominated) {
      const isSame = isNominated === !!want.nominatedNodeName
      score.count('scheduling nomination', isSame, () => `${what}: nominated is ${isNominated}`)
    }
    if (want.condition?.status !== 'False') continue
    const condition = got?.status.conditions?.find(({ type }) => type === 'PodScheduled')
    const [wanted, given] = [want.condition, condition].map(
      (one) => `${one?.status} ${one?.reason}: ${maskText(one?.message ?? '')}`,
    )
    score.count(
      'scheduling reason',
      wanted === given,
      () => `${what}: want ${wanted}, got ${given}`,
    )
  }
  const events = itemsAt(c, `${core}/events`) as unknown as readonly {
    reason: string
    message: string
    involvedObject: { name: string }
  }[]
  for (const want of placing.observed.events) {
    if (want.reason !== 'FailedScheduling' && want.reason !== 'Preempted') continue
    const own = events.filter((event) => event.involvedObject.name === want.object)
    const texts = own.map(({ reason, message }) => `${reason}: ${eventText(message)}`)
    const text = `${want.reason}: ${eventText(want.message)}`
    const why = () => `${placing.name} ${want.object}: want ${text}, got ${texts.join(' | ')}`
    score.count('scheduling event', texts.includes(text), why)
  }
}
