import './service.css'
import { memo } from 'react'
import type { Service } from '#engine/api/generated/core-v1'
import { selectorTerms } from '#engine/api/networking/service-selector'
import { splitKey } from '#engine/api/object'
import { ENDPOINTSLICES } from '#engine/api/resources'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import { diagnosisOf, entryFor, stuckText } from '../../kinds/cluster/diagnosis'
import { objectMatcher } from '../../kinds/cluster/matcher'
import { viewsOf } from '../../kinds/cluster/views'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { useNamespacePrefix } from '../../kinds/objects/name-index'
import type { ServiceEndpoint } from '../../kinds/service/endpoints'
import { endpointsText, portsText, UNKNOWN_ENDPOINTS } from '../../kinds/service/endpoints'
import { servicesDownOf } from '../../kinds/traffic/visitors'
import { useHue } from '../../kinds/workloads/hues'
import { KindIcon } from '../../marks/kind-icon'
import { useSession } from '../../session/owners/contexts'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { useDerived, useObject, useValue } from '../../session/sources/hooks'
import { filterStore } from '../../session/view/filter-state'
import { useShowsRatesOnHover } from '../requests/pod-rate'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { useZoomLevel } from '../surface/zoom-level'
import { PillWords } from './pill-words'

const NO_ENDPOINTS: readonly ServiceEndpoint[] = []

/** The card of a Service: its name and its ready endpoints, and at the detail zoom level also its selector. */
export const ServiceCard = memo(function ServiceCard({ id: key }: { readonly id: string }) {
  const session = useSession()
  const views = viewsOf(session)
  const { layout } = useStageContext()
  const isDetailed = useZoomLevel() === 'detail'
  const service = useObject(session.cluster.services, key)
  const endpoints = useDerived(
    () => deriveAsIs([views.endpoints], () => views.endpoints.get().get(key) ?? NO_ENDPOINTS),
    [views, key],
  )
  const matchesFilter = filterStore.use(
    (filter) => !service || objectMatcher(filter)(service, 'Service'),
  )
  const { namespace, name } = splitKey(key)
  const label = useNamespacePrefix(layout.rows ? undefined : namespace, name) + name
  const blindSpot = useBlindSpot(ENDPOINTSLICES, namespace)
  const hue = useHue('services', key)
  const problem = useProblem(service, endpoints)
  const isDown = useValue(servicesDownOf(session))?.includes(key)
  const pointing = useShowsRatesOnHover()
  if (!service) return layout.rows ? <div className="card service-pill row-outline" /> : null

  const text = blindSpot ? UNKNOWN_ENDPOINTS : endpointsText(endpoints)
  const ready = endpoints.filter((endpoint) => endpoint.ready).length
  const counts = blindSpot ? [text, 'unknown'] : [text, ready > 0 ? `${ready} ready` : 'no pod']
  const states = problem ?? (isDown && ready > 0 ? ['down'] : counts)
  const [type, ports] = [serviceTypeOf(service), portsText(service)]
  // A lesson about a Service needs its type, and the address that a load balancer gets.
  const address = type === 'LoadBalancer' ? (balancerAddresses(service)[0] ?? '<pending>') : ports
  const description = [`Service ${label}`, type, ports, text, problem?.[0]]
    .filter(Boolean)
    .join(', ')
  return (
    <StageItem
      subject={{ kind: 'service', key }}
      {...pointing}
      aria-description={description}
      data-testid="service"
      data-object={`Service/${name}`}
      data-hue={hue}
      data-name={name}
      data-namespace={namespace}
      data-endpoints={ready}
      data-state={blindSpot ? 'unknown' : ready > 0 ? 'ready' : 'empty'}
      data-down={isDown || undefined}
      data-dim={!matchesFilter || undefined}
      className="card service-pill"
      title={`${description}\n${key} ${service.spec?.clusterIP ?? ''}`}
    >
      {isDetailed ? (
        <ServiceDetail service={service} name={label} text={text} />
      ) : (
        <PillWords
          cardKey={key}
          icon={<KindIcon kind="Service" />}
          kind={layout.rows ? undefined : 'Service'}
          name={label}
          notes={layout.tiers ? [type, address] : []}
          states={states}
          tone={problem || isDown ? 'red' : undefined}
        />
      )}
    </StageItem>
  )
})

const serviceTypeOf = ({ spec }: Service): string =>
  spec?.clusterIP === 'None' ? 'Headless' : (spec?.type ?? 'ClusterIP')

/** Returns wordings, longest first, of why a Service is stuck or how many endpoints are dead. Undefined if neither. */
function useProblem(service: Service | undefined, endpoints: readonly ServiceEndpoint[]) {
  const diagnosis = diagnosisOf(useSession())
  return useDerived(
    () =>
      derive<readonly string[] | undefined>([diagnosis], () => {
        const entry = service && entryFor(diagnosis.get(), service)
        const cause = entry?.cause
        if (cause?.type === 'noMatch')
          return [`no pod has ${cause.selector}`, 'selects no pod', 'no pod']
        const machines = cause?.type === 'deadEndpoint' ? (cause.all ?? [cause.machine]) : []
        const ready = endpoints.filter((endpoint) => endpoint.ready)
        const dead = ready.filter(({ node = '' }) => machines.includes(node)).length
        if (dead > 0) return [`${dead} of ${ready.length} lost`, `${dead} lost`]
        const stuck = entry?.via ? undefined : stuckText(entry)
        return stuck ? [stuck] : undefined
      }),
    [diagnosis, service, endpoints],
  )
}

function ServiceDetail({ service, name, text }: { service: Service; name: string; text: string }) {
  const selectorText = selectorTerms(service).join(', ')
  const { clusterIP, type } = service.spec ?? {}
  return (
    <div className="service-detail">
      <div className="flex gap-2">
        <b className="truncate">{name}</b>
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
