import './service.css'
import { memo, useMemo } from 'react'
import type { Service } from '../../../api/generated/core-v1'
import { splitKey } from '../../../api/object'
import { ENDPOINTSLICES } from '../../../api/resources'
import { widthOf } from '../../base/text-width'
import { viewsOf } from '../../kinds/cluster/views'
import { useGap } from '../../kinds/cluster/visibility'
import { objectMatcher } from '../../kinds/matcher'
import {
  endpointsText,
  portsText,
  type ServiceEndpoint,
  UNKNOWN_ENDPOINTS,
} from '../../kinds/service/endpoints'
import { deriveAsIs } from '../../session/derive'
import { useFilter } from '../../session/filter-state'
import { useObject, useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { DEFAULT_TEXT_SIZE } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { useZoomLevel } from '../surface/zoom-level'
import { Magnified } from './magnified'

const NO_ENDPOINTS: readonly ServiceEndpoint[] = []

/**
 * The card of a Service. Shows its name, ports and ready endpoints, and at the detail zoom level
 * also its selector.
 */
export const ServiceCard = memo(function ServiceCard({ id: key }: { readonly id: string }) {
  const session = useSession()
  const { cluster } = session
  const views = viewsOf(session)
  const { layout } = useStageContext()
  const rect = layout.services.get(key)
  const detailed = useZoomLevel() === 'detail'
  const service = useObject(cluster.services, key)
  const source = useMemo(
    () => deriveAsIs([views.endpoints], () => views.endpoints.get().get(key) ?? NO_ENDPOINTS),
    [views, key],
  )
  const endpoints = useValue(source)
  const matchesFilter = useFilter((filter) => !service || objectMatcher(filter)(service, 'Service'))
  const { namespace, name } = splitKey(key)
  const gap = useGap(ENDPOINTSLICES, namespace)
  if (!service) return null
  const text = gap ? UNKNOWN_ENDPOINTS : endpointsText(endpoints)
  const ready = endpoints.filter((endpoint) => endpoint.ready).length
  const ports = portsText(service)
  const hasPorts = !!rect && pillWidth([name, ports, text], layout) <= rect.width
  const hasKind = !!rect && pillWidth([`Service ${name}`, ports, text], layout) <= rect.width
  return (
    <Magnified rect={rect}>
      <StageItem
        subject={{ kind: 'service', key }}
        aria-description={`Service ${name}, ${ports}, ${text}`}
        data-testid="service"
        data-name={name}
        data-namespace={namespace}
        data-endpoints={ready}
        data-state={gap ? 'unknown' : ready > 0 ? 'ready' : 'empty'}
        data-dim={!matchesFilter || undefined}
        className="service-pill"
        title={`${namespace}/${name} ${service.spec?.clusterIP ?? ''}`}
      >
        {detailed ? (
          <ServiceDetail service={service} text={text} />
        ) : (
          <>
            {hasKind && <span className="-mr-1">Service</span>}
            <b className="truncate">{name}</b>
            {hasPorts && <span className="shrink-0 font-mono text-xs">{ports}</span>}
            <span className="ml-auto shrink-0 text-xs text-muted">{text}</span>
          </>
        )}
      </StageItem>
    </Magnified>
  )
})

/** The horizontal padding of a Service pill plus the gaps between its three labels, in pixels. */
const PILL_SPACING = 46

/**
 * Returns the width that a Service pill needs to show its name, ports and endpoint count. A
 * narrower pill omits the ports.
 */
function pillWidth(
  [name, ports, endpoints]: readonly [name: string, ports: string, endpoints: string],
  { magnification, minTextSize = DEFAULT_TEXT_SIZE }: StageLayout,
): number {
  const small = ports.length * MONO_CHAR_WIDTH + widthOf(endpoints, 400)
  return (
    magnification *
    (PILL_SPACING + widthOf(name, 600) * Math.max(14, minTextSize) + small * minTextSize)
  )
}

/** The width of a monospace character, as a fraction of the font size. */
const MONO_CHAR_WIDTH = 0.6

function ServiceDetail({ service, text }: { readonly service: Service; readonly text: string }) {
  const selector = Object.entries(service.spec?.selector ?? {})
  const selectorText = selector.map(([label, value]) => `${label}=${value}`).join(', ')
  const { clusterIP, type } = service.spec ?? {}
  return (
    <div className="service-detail">
      <div className="flex gap-2">
        <b className="truncate">{service.metadata.name}</b>
        <span className="shrink-0 font-mono">{portsText(service)}</span>
        <span className="ml-auto shrink-0 text-muted">{text}</span>
      </div>
      <div className="truncate text-muted">
        {type ?? 'ClusterIP'} {clusterIP === 'None' ? 'headless' : clusterIP} · selects{' '}
        {selectorText === '' ? 'no pods' : selectorText}
      </div>
    </div>
  )
}
