import './app.css'
import { Suspense, useCallback, useMemo } from 'react'
import { PODS } from '#engine/api/resources'
import { lazyComponent } from '../../base/loading/lazy-component'
import { isEmbedded } from '../../base/modes/embedded'
import { formatCount } from '../../base/words'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { graphOf } from '../../kinds/graph/source'
import { usePage, useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { sameSubject } from '../../session/subject'
import { directionStore } from '../../session/view/direction-state'
import { filterStore, isFiltering } from '../../session/view/filter-state'
import { positionOf } from '../surface/placement'
import { Surface, SurfaceFrame } from '../surface/surface'
import type { FrameSize } from '../surface/surface-geometry'
import { appFlow } from './app-flow'
import { appGeometry, stageEdges } from './app-geometry'
import type { DrawnMap } from './app-map'
import { openGroupsStore } from './groups'
import { MachineStrip } from './machine-strip'
import { NamespaceFrames } from './namespace-frames'
import { StaleNote } from './stale-note'
import { useAppMap } from './use-app-map'
import { useScene } from './use-scene'

const RuleBar = lazyComponent(() => import('./rule/rule-bar'))
const RuleTags = lazyComponent(() => import('./rule/rule-tags'))

/** The stage's App view: what the user deployed and how it is connected, from Ingresses to databases. */
export default function AppStage() {
  const rule = directionStore.use(({ shown }) => shown.rule)
  return (
    <>
      <SurfaceFrame label="Stage: app">{(frameSize) => <App frameSize={frameSize} />}</SurfaceFrame>
      <Suspense fallback={<MachineStrip />}>
        {rule ? <RuleBar rule={rule} /> : <MachineStrip />}
      </Suspense>
    </>
  )
}

function App({ frameSize }: { readonly frameSize: FrameSize }) {
  const page = usePage()
  const session = useSession()
  const source = graphOf(session)
  const { map, groups } = useAppMap()
  const hasFocus = directionStore.use(({ shown }) => shown.focus.length > 0)
  const hasRule = directionStore.use(({ shown }) => shown.rule !== undefined)
  const { named } = useValue(source.focused)
  const scene = useScene(map, frameSize, hasFocus ? named : undefined)
  const { geometry, flow, home } = useMemo(() => {
    const edges = stageEdges(scene)
    const geometry = appGeometry(scene, edges, { ...source, cluster: session.cluster, groups })
    const [home = ''] = geometry.rects().keys()
    return {
      geometry,
      flow: appFlow(scene, edges, { groups, framed: hasFocus ? named : [] }),
      home,
    }
  }, [scene, session, source, groups, hasFocus, named])
  const expandTo = useCallback(
    (subject: Subject) => {
      const workload = subject.kind === 'pod' && source.workloadOfPod(subject.key)
      const group = groups.find(({ nodes }) =>
        nodes.some((node) => node.id === workload || sameSubject(node.subject, subject)),
      )
      if (group && !openGroupsStore(page.run).getState()[group.id])
        openGroupsStore(page.run).setState({ [group.id]: true })
      return group !== undefined
    },
    [source, groups],
  )
  const { shelf, frames } = scene.layout
  const isEmpty = map.cards.length === 0 && frames.size === 0
  return (
    <Surface
      arrangement="app"
      frameSize={frameSize}
      geometry={geometry}
      flow={flow}
      home={home}
      scrolls
      expandTo={expandTo}
      overlay={isEmpty ? <EmptyState hasFocus={hasFocus} /> : <Notes map={map} />}
    >
      <NamespaceFrames frames={frames} groups={groups} />
      {shelf && (
        <p className="app-shelf" style={positionOf(shelf)}>
          Other objects
        </p>
      )}
      <Suspense>{hasRule && <RuleTags layout={scene.layout} />}</Suspense>
    </Surface>
  )
}

function Notes({ map: { omittedCalls } }: { readonly map: DrawnMap }) {
  return (
    <>
      {omittedCalls > 0 && (
        <p className="stage-note tone-grey enlarged" data-testid="app-omitted">
          {formatCount(omittedCalls, 'more call')} not drawn. Filter to see fewer workloads.
        </p>
      )}
      <StaleNote />
    </>
  )
}

function EmptyState({ hasFocus }: { readonly hasFocus: boolean }) {
  const hasFilter = filterStore.use(isFiltering)
  const blindSpot = useBlindSpot(PODS)
  const text = blindSpot
    ? `No visible workloads. ${blindSpot}`
    : hasFocus
      ? "This step's objects appear here once they exist."
      : isEmbedded
        ? 'No app yet.'
        : 'No app yet. Apply a manifest to see how its Services, workloads and configuration connect.'
  return (
    <p className="app-empty enlarged">{hasFilter ? 'No matches. Remove a filter above.' : text}</p>
  )
}
