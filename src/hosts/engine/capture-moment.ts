import type { Cluster } from '../../cluster/cluster'
import { inspectionKey, type Moment } from '../../lab/moment'
import type { StoryAnchor } from '../../lab/story'
import { isSystemNamespace } from '../../lab/system-namespaces'
import type { Driver } from './driver'

/** The most machines, and objects of each kind, whose inspections a moment has. */
const inspectedMax = 24

/**
 * Captures the present, and returns a function that builds its `Moment`. Until then, the objects and
 * inputs are shared with the cluster and with other moments.
 */
export function captureMoment(driver: Driver, anchor?: StoryAnchor): () => Moment {
  const { cluster, apiProbe, journal } = driver
  const time = cluster.sim.now
  const state = { ...driver.state(), api: apiProbe.health, speed: 0, activity: 'paused' } as const
  const objects = apiProbe.captureLastKnown()
  const captions = driver.captions.all(time)
  const story = anchor && driver.stories?.story({ question: 'follow', anchor })
  const results = stageRequests(cluster).map((one) => [one, cluster.inspect(one)] as const)
  return () => ({
    spec: cluster.spec,
    past: { inputs: journal.inputs.filter(({ at }) => at <= time), time },
    state,
    objects: objects(),
    captions,
    inspections: new Map(results.map(([request, result]) => [inspectionKey(request), result])),
    story,
  })
}

/** The requests that the stage and its close-ups may send. Any other has to wait for a replay. */
function stageRequests(cluster: Cluster): Parameters<Cluster['inspect']>[0][] {
  const objects = cluster.objects().filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
  const namesOf = (kind: string) =>
    objects
      .filter((object) => object.kind === kind)
      .slice(0, inspectedMax)
      .map(({ metadata: { namespace = '', name } }) => ({ namespace, name }))
  return [
    { kind: 'userChanges' },
    ...namesOf('Pod').map((pod) => ({ kind: 'pod' as const, ...pod })),
  ]
}
