import type { Node, Pod, Taint } from '#engine/api/generated/core-v1'
import { seconds } from '#engine/sim/time'
import type { Scenario } from '../../scenario/scenario'
import { bootGoldenCluster, createObject, listItems, sendRequest } from './http'
import { differences, maskText } from './mask'
import { readRecording } from './recording'
import type { GoldenScore } from './score'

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

type ScoresByNode = { readonly [node: string]: { readonly [plugin: string]: number } }

interface SchedulingCase {
  readonly name: string
  readonly nodes: readonly RecordedNode[]
  readonly before: readonly { readonly kind: string; readonly [field: string]: unknown }[]
  readonly podsInOrder: readonly Pod[]
  readonly scores?: { readonly [pod: string]: ScoresByNode }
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
export function replayScheduling(directory: string, score: GoldenScore): void {
  for (const testCase of readRecording<readonly SchedulingCase[]>(directory, 'scheduling.json') ??
    []) {
    const scenario = bootGoldenCluster(0, [namespace])
    for (const object of testCase.before) {
      const isClass = object.kind === 'PriorityClass'
      const path = isClass
        ? '/apis/scheduling.k8s.io/v1/priorityclasses'
        : `${core}/persistentvolumeclaims`
      createObject(scenario, path, object)
    }
    for (const node of testCase.nodes) addNode(scenario, node)
    scenario.advance(seconds(1))
    for (const pod of testCase.podsInOrder) schedulePod(scenario, testCase, pod, score)
    scenario.advance(seconds(4))
    compareFinalState(scenario, testCase, score)
  }
}

function addNode(scenario: Scenario, node: RecordedNode): void {
  const { name, labels, taints, unschedulable, allocatable, images } = node
  createObject(scenario, '/api/v1/nodes', {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels },
    spec: { taints, unschedulable },
  })
  const ready = { type: 'Ready', status: node.notReady ? 'False' : 'True', reason: 'Recorded' }
  sendRequest(scenario, {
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
function schedulePod(
  scenario: Scenario,
  { name, scores, observed }: SchedulingCase,
  pod: Pod,
  score: GoldenScore,
): void {
  const path = `${core}/pods`
  createObject(scenario, path, pod)
  scenario.advance(seconds(1))
  const want = observed.pods.find((recordedPod) => recordedPod.name === pod.metadata.name)
  if (!want) return
  const label = `${name} ${want.name}`
  const points = scores?.[want.name] ?? {}
  const totals = Object.entries(points).map(([node, { total = 0 }]) => ({ node, total }))
  const best = Math.max(...totals.map(({ total }) => total))
  const tied = totals.filter(({ total }) => total === best).map(({ node }) => node)
  const acceptableNodes = want.nodeName !== null && tied.length > 1 ? tied : [want.nodeName]
  const { body } = sendRequest(scenario, { method: 'GET', path: `${path}/${want.name}` })
  const node = (body as Pod).spec?.nodeName ?? null
  const isAcceptable = acceptableNodes.includes(node)
  score.count(
    'scheduling placement',
    isAcceptable,
    () => `${label}: want ${acceptableNodes}, got ${node}`,
  )
  compareScores(scenario, points, label, score)
  if (node === want.nodeName || want.nodeName === null) return
  sendRequest(scenario, { method: 'DELETE', path: `${path}/${want.name}?gracePeriodSeconds=0` })
  createObject(scenario, path, { ...pod, spec: { ...pod.spec, nodeName: want.nodeName } })
  scenario.advance(seconds(1))
}

/**
 * The plugin whose score is not compared, because DynamicResources has no effect on pods without
 * resource claims.
 */
const ignoredPlugin = 'DynamicResources'

function compareScores(
  scenario: Scenario,
  want: ScoresByNode,
  label: string,
  score: GoldenScore,
): void {
  const name = label.split(' ').at(-1) as string
  const inspection = scenario.cluster.inspect({ kind: 'pod', namespace, name })
  const nodeScores = inspection?.kind === 'pod' ? (inspection.decision?.scores ?? []) : []
  for (const [node, { total, ...points }] of Object.entries(want)) {
    const got = nodeScores.find((score) => score.node === node)
    const { [ignoredPlugin]: _, ...comparedPoints } = points
    const diffs = differences({ total, ...comparedPoints }, { total: got?.total, ...got?.points })
    score.count('scheduling points', diffs.length === 0, () => `${label} on ${node}: ${diffs}`)
  }
}

const eventText = (message: string) => maskText(message.replace(/by pod \S+/, 'by pod *'))

function compareFinalState(scenario: Scenario, testCase: SchedulingCase, score: GoldenScore): void {
  const pods = listItems(scenario, `${core}/pods`) as unknown as readonly Pod[]
  for (const want of testCase.observed.pods) {
    const got = pods.find(({ metadata }) => metadata.name === want.name)
    const label = `${testCase.name} ${want.name}`
    const isNominated = !!got?.status.nominatedNodeName
    if (want.nominatedNodeName || isNominated) {
      const isSame = isNominated === !!want.nominatedNodeName
      score.count('scheduling nomination', isSame, () => `${label}: nominated is ${isNominated}`)
    }
    if (want.condition?.status !== 'False') continue
    const condition = got?.status.conditions?.find(({ type }) => type === 'PodScheduled')
    const [expected, actual] = [want.condition, condition].map(
      (item) => `${item?.status} ${item?.reason}: ${maskText(item?.message ?? '')}`,
    )
    score.count(
      'scheduling reason',
      expected === actual,
      () => `${label}: want ${expected}, got ${actual}`,
    )
  }
  const events = listItems(scenario, `${core}/events`) as unknown as readonly {
    reason: string
    message: string
    involvedObject: { name: string }
  }[]
  for (const want of testCase.observed.events) {
    if (want.reason !== 'FailedScheduling' && want.reason !== 'Preempted') continue
    const podEvents = events.filter((event) => event.involvedObject.name === want.object)
    const texts = podEvents.map(({ reason, message }) => `${reason}: ${eventText(message)}`)
    const text = `${want.reason}: ${eventText(want.message)}`
    const describeMismatch = () =>
      `${testCase.name} ${want.object}: want ${text}, got ${texts.join(' | ')}`
    score.count('scheduling event', texts.includes(text), describeMismatch)
  }
}
