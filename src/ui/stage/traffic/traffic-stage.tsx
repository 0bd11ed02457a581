import { useMemo, useRef } from 'react'
import { SERVICES } from '../../../api/resources'
import type { Rect } from '../../base/rect'
import { useGap } from '../../kinds/cluster/visibility'
import type { Gate } from '../../kinds/gates'
import type { TrafficService } from '../../kinds/service/traffic-model'
import { supports, useCapability } from '../../session/capabilities'
import { useMastersHidden } from '../../session/curtain-state'
import { isFiltering, useFilter } from '../../session/filter-state'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { useView } from '../../session/view-settings'
import { useExpanded } from '../ownership/expanded'
import { ColumnHeads } from '../surface/column-heads'
import { useIsNear } from '../surface/culling'
import { pageScale } from '../surface/page-scale'
import type { PaintedStage } from '../surface/painted-stage'
import { PlainMinimap } from '../surface/plain-minimap'
import { Surface, SurfaceFrame } from '../surface/surface'
import type { FrameSize, SurfaceGeometry } from '../surface/surface-geometry'
import { tagRect } from '../surface/wire'
import { useZoomLevel } from '../surface/zoom-level'
import { TileOverview } from '../tiles/tile-overview'
import { TrafficGateCard } from './gate-card'
import { BAND_CULLING_MIN_HEIGHT, bandRect, ServiceBand } from './service-band'
import { layOutTraffic, type TrafficLayout, type TrafficLayoutInput } from './traffic-layout'
import { EntryCard, TrafficClientCard, TrafficMachineCard } from './traffic-parts'
import { TrafficSummary, trafficTiles } from './traffic-tiles'
import { gatesView, machineIds, trafficView } from './traffic-views'
import { Wires } from './traffic-wires'
/**
 * The traffic arrangement, which shows where requests go: to the API servers through the load
 * balancer, and to Services from inside and outside the cluster.
 */
export default function TrafficStage() {
  return (
    <SurfaceFrame label="Stage: traffic">
      {(frameSize) => <Traffic frameSize={frameSize} />}
    </SurfaceFrame>
  )
}

/**
 * With at most this many Services, the stage is zoomed in as far as leaves `COMFORT_WIDTH` stage
 * pixels visible.
 */
const FEW = 3
const COMFORT_WIDTH = 880

function Traffic({ frameSize }: { readonly frameSize: FrameSize }) {
  const input = useLayoutInput()
  const { balancers, masters, services, gates } = input
  const scale = pageScale(services.length <= FEW ? COMFORT_WIDTH : undefined, frameSize)
  const layout = useMemo(
    () => layOutTraffic(input, frameSize.width / scale),
    [input, frameSize.width, scale],
  )
  const canSend = useCapability('traffic')
  const geometry = useMemo(() => {
    const { width, height } = layout
    let rects: ReadonlyMap<string, Rect> | undefined
    return { width, height, scale, rects: () => (rects ??= rectsOf(layout, canSend)) }
  }, [layout, scale, canSend])
  const isOverview = useZoomLevel() === 'overview'
  const tiles = useMemo(
    () => (isOverview ? trafficTiles(gates, services) : []),
    [isOverview, gates, services],
  )
  const hasBalancer = useCapability('xray')
  const heads = hasBalancer ? COLUMN_HEADS : COLUMN_HEADS.with(1, { title: 'Services' })
  const painted = useRef<PaintedStage>(null)
  return (
    <Surface
      arrangement="traffic"
      frameSize={frameSize}
      geometry={geometry}
      home={services[0] ? `service:${services[0].key}` : `machine:${balancers[0] ?? masters[0]}`}
      scrolls
      painted={painted}
      minimap={isOverview ? undefined : <PlainMinimap geometry={geometry} />}
      overlay={
        <>
          <ColumnHeads
            heads={heads.map((head, index) => ({ ...head, rect: layout.columns[index]! }))}
          />
          <TileOverview
            ref={painted}
            frameSize={frameSize}
            tiles={tiles}
            summary={<TrafficSummary gates={gates} services={services} />}
          />
        </>
      }
    >
      {!(isOverview && tiles.length > 0) && (
        <TrafficContent layout={layout} services={services} gates={gates} geometry={geometry} />
      )}
    </Surface>
  )
}

/**
 * Returns the input of the traffic layout. It changes only when a machine, Service, Ingress,
 * Gateway or endpoint does.
 */
function useLayoutInput(): TrafficLayoutInput {
  const session = useSession()
  const showSystem = useView(({ showSystem }) => showSystem)
  const filter = useFilter()
  const toggled = useExpanded((state) => state.toggled)
  const source = useMemo(
    () => trafficView(session, { showSystem, filter, toggled }),
    [session, showSystem, filter, toggled],
  )
  const gateSource = useMemo(
    () => gatesView(session, { showSystem, filter }),
    [session, showSystem, filter],
  )
  const ids = useMemo(
    () =>
      [
        machineIds(session, 'load-balancer'),
        machineIds(session, 'master'),
        machineIds(session, 'client'),
      ] as const,
    [session],
  )
  const services = useValue(source)
  const gates = useValue(gateSource)
  const balancers = useValue(ids[0])
  const allMasters = useValue(ids[1])
  // A real cluster's API doesn't report how requests reach its API servers.
  const isHidden = useMastersHidden(session) || !supports(session, 'xray')
  const [client = 'client'] = useValue(ids[2])
  return useMemo(
    () => ({ client, balancers, masters: isHidden ? [] : allMasters, services, gates }),
    [client, balancers, allMasters, isHidden, services, gates],
  )
}

interface TrafficContentProps {
  readonly layout: TrafficLayout
  readonly services: readonly TrafficService[]
  readonly gates: readonly Gate[]
  readonly geometry: SurfaceGeometry
}

function TrafficContent({ layout, services, gates, geometry }: TrafficContentProps) {
  const isNear = useIsNear(geometry)
  return (
    <>
      {layout.rules.map((y) => (
        <div key={y} className="rule" style={{ top: y, width: layout.width }} aria-hidden />
      ))}
      <Wires layout={layout} services={services} gates={gates} isNear={isNear} />
      <TrafficClientCard rect={layout.client} />
      {[...layout.machines].map(([id, rect]) => (
        <TrafficMachineCard key={id} id={id} rect={rect} />
      ))}
      {services.length > 0 ? <EntryCard rect={layout.entry} /> : <EmptyState rect={layout.entry} />}
      {gates.map((gate) => {
        const rect = layout.gates.get(gate.path)
        return rect && isNear(rect) && <TrafficGateCard key={gate.path} gate={gate} rect={rect} />
      })}
      {services.map((service) => {
        const band = bandRect(layout, service)
        if (!band || !isNear(band)) return null
        const isNearInBand = band.height > BAND_CULLING_MIN_HEIGHT ? isNear : undefined
        return (
          <ServiceBand key={service.key} service={service} layout={layout} isNear={isNearInBand} />
        )
      })}
    </>
  )
}

function rectsOf(layout: TrafficLayout, canSend: boolean): Map<string, Rect> {
  const rects = new Map<string, Rect>()
  for (const [id, rect] of layout.machines) rects.set(`machine:${id}`, rect)
  for (const [key, rect] of layout.services) {
    rects.set(`service:${key}`, { ...rect, height: 44 })
    if (!canSend) continue
    const { x, y, height } = rect
    rects.set(`button:ask|${key}`, { x: x + 9, y: y + height - 34, width: 120, height: 26 })
  }
  for (const [path, rect] of layout.gates) rects.set(`object:${path}`, rect)
  for (const [id, rect] of layout.rows) {
    const bar = id.indexOf('|')
    const rowId = id.slice(bar + 1)
    const chip = { ...rect, width: layout.chipWidth }
    if (rowId.startsWith('*') || rowId === 'toggle') rects.set(`button:${id}`, chip)
    else if (rowId.includes('/')) rects.set(`pod:${rowId}`, chip)
  }
  for (const { key, tag } of layout.wires) rects.set(`wire:${key}`, tagRect(tag))
  return rects
}

const COLUMN_HEADS: readonly { readonly title: string; readonly subtitle?: string }[] = [
  { title: 'Clients' },
  { title: 'Load balancer and Services' },
  { title: 'Endpoints', subtitle: 'the pods behind a Service' },
]

function EmptyState({ rect }: { readonly rect: Rect }) {
  const filtering = useFilter(isFiltering)
  const gap = useGap(SERVICES)
  return (
    <p
      className="absolute mx-auto w-fit max-w-lg rounded-2xl border border-line bg-surface px-4 py-2 text-sm text-muted"
      style={{ left: rect.x, top: rect.y }}
    >
      {filtering
        ? 'No matches. Remove a filter above.'
        : gap
          ? `No visible Services. ${gap}`
          : 'No Services yet. Apply one to give pods a stable address.'}
    </p>
  )
}
