import type { Pod } from '#engine/api/generated/core-v1'
import { NODEMETRICS, PODMETRICS } from '#engine/api/metrics'
import { type KubeObject, resourcePath } from '#engine/api/object'
import type { Cluster } from '#engine/cluster/cluster'
import { inspectController } from '#engine/cluster/observe/controller-inspection'
import { hasConfiguration } from '#engine/explain/references/configuration'
import { containersAt } from '#engine/explain/references/pod-template'
import type { StoryAnchor } from '#engine/lab/explanations/story'
import type { InspectRequest } from '#engine/lab/inspections/inspection'
import { inspectionKey, type Moment } from '#engine/lab/runs/moment'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { Driver } from './driver'

/** The most objects of one kind whose inspections a moment has. */
const inspectedMax = 50
/** With more pods than this, a moment has no metrics. */
const measuredPodsMax = 300
const uncontrolledKinds = /^(Event|Lease|APIService|FlowSchema|ClusterRole(Binding)?)$/
const inspectionKinds = new Map<string, 'pod' | 'service' | 'autoscaler'>([
  ['Pod', 'pod'],
  ['Service', 'service'],
  ['HorizontalPodAutoscaler', 'autoscaler'],
])

const timelineRequests = [{ kind: 'history' }, { kind: 'incidents' }] as const

type Request = Parameters<Cluster['inspect']>[0] | Extract<InspectRequest, { kind: 'controller' }>

/**
 * Captures the present, and returns a function that builds its `Moment`. Until then, the objects and
 * inputs are shared with the cluster and with other moments.
 */
export function captureMoment(driver: Driver, anchor?: StoryAnchor): () => Moment {
  const { cluster, apiProbe, journal } = driver
  const time = cluster.sim.now
  const { auto: _, ...physical } = driver.state()
  const objects = apiProbe.captureLastKnown()
  const captions = driver.captions.all(time)
  // A replay's states have no diagnosis, but its moments are shown.
  const isDiagnosed = driver.captions.isWritten && physical.activity !== 'booting'
  const diagnosis = isDiagnosed && cluster.diagnose()
  const state = {
    ...physical,
    ...(diagnosis && { diagnosis, report: cluster.results.report(diagnosis) }),
    api: apiProbe.health,
    speed: 0,
    activity: 'paused',
  } as const
  const story = anchor && driver.stories?.story({ question: 'follow', anchor })
  const own = cluster.objects().filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
  const get = (path: string) => driver.read(() => cluster.outside.send({ method: 'GET', path }))
  const responses = Object.fromEntries(metricsPaths(own).map((path) => [path, get(path)?.value]))
  const inspect = (request: Request) =>
    request.kind === 'controller'
      ? inspectController(cluster, driver.stories, request.object)
      : cluster.inspect(request)
  const results = [
    ...stageRequests(own).map((one) => [one, inspect(one)] as const),
    ...timelineRequests.map((one) => [one, driver.captions.inspect(one, time)] as const),
  ]
  return () => ({
    spec: cluster.spec,
    past: { inputs: journal.inputs.filter(({ at }) => at <= time), time },
    state,
    objects: objects(),
    captions,
    inspections: Object.fromEntries(
      results.map(([request, result]) => [inspectionKey(request), result]),
    ),
    responses,
    story,
  })
}

function metricsPaths(objects: readonly KubeObject[]): readonly string[] {
  const pods = objects.filter(({ kind }) => kind === 'Pod')
  if (pods.length > measuredPodsMax) return []
  const namespaces = [...new Set(pods.map(({ metadata }) => metadata.namespace))]
  const podLists = namespaces.map((namespace) => resourcePath(PODMETRICS, { namespace }))
  return [resourcePath(NODEMETRICS, {}), ...podLists]
}

/** The requests that the stage and its close-ups may send. Any other has to wait for a replay. */
function stageRequests(objects: readonly KubeObject[]): readonly Request[] {
  const requests: Request[] = [
    { kind: 'userChanges' },
    { kind: 'raft' },
    { kind: 'scripts' },
    { kind: 'apiRequests' },
    { kind: 'charts' },
  ]
  const counts = new Map<string, number>()
  for (const object of objects) {
    const { kind = '', metadata } = object
    const { namespace = '', name } = metadata
    const count = counts.get(kind) ?? 0
    counts.set(kind, count + 1)
    if (count >= inspectedMax || uncontrolledKinds.test(kind)) continue
    requests.push({ kind: 'controller', object: { kind, namespace, name } })
    const inspection = inspectionKinds.get(kind)
    if (inspection) requests.push({ kind: inspection, namespace, name })
    if (kind === 'Pod' && hasConfiguration(object as Pod))
      requests.push({ kind: 'configuration', namespace, name })
  }
  const named = objects.flatMap(containersAt).map(([{ image = '' }]) => image)
  const images = [...new Set(named)].slice(0, inspectedMax)
  return [...requests, ...images.map((image) => ({ kind: 'image', image }) as const)]
}
