import './service.css'
import { useMemo } from 'react'
import type { Pod, Service } from '../../../../api/generated/core-v1'
import { selectorTerms } from '../../../../api/machinery/service-selector'
import { keyOf } from '../../../../api/object'
import { ENDPOINTSLICES } from '../../../../api/resources'
import type { CloseUp } from '../../../../lab/lessons/stage-direction'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { viewsOf } from '../../../kinds/cluster/views'
import { useBlindSpot } from '../../../kinds/cluster/visibility'
import { nameParts } from '../../../kinds/pod/names'
import { offMachinesOf } from '../../../kinds/pod/off'
import {
  endpointsText,
  type ServiceEndpoint,
  UNKNOWN_ENDPOINTS,
} from '../../../kinds/service/endpoints'
import { useHue } from '../../../kinds/workloads/hues'
import { ToneIcon } from '../../../marks/tone-icon'
import { useCapability } from '../../../session/capabilities'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useValue } from '../../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../../session/teaching/spoilers'
import { requestCounts } from '../../requests/flow-context'
import { LastKnown, Missing, ObjectChooser } from '../object-parts'
import { Arrow, Box, Heading, Status } from '../parts'
import { NodeRulesColumn } from './node-rules'
import { fitRows, type PodRow, podRows, requestSums, splitAddress } from './service-model'

const LABEL_TONES = { all: 'hue', near: 'red', none: 'grey' }

/** A Service from the inside: its selector picks pods, which become endpoints and then rules. */
export default function ServiceCloseUp({ closeUp }: { readonly closeUp: CloseUp }) {
  const service = useTargetObjects(closeUp.objects).at(-1) as Service | undefined
  return service ? (
    <ServiceDiagram service={service} />
  ) : (
    <Missing noun="Service" target={closeUp.objects} />
  )
}

function ServiceDiagram({ service }: { readonly service: Service }) {
  const session = useSession()
  const key = keyOf(service)
  const { type, clusterIP, externalName, ports = [] } = service.spec ?? {}
  const isHeadless = clusterIP === 'None'
  const isHidden = spoilersStore.use(hidesMachineFaults)
  const hasRules = useCapability('xray') && !isHidden && !isHeadless
  const { failed } = requestSums(useValue(requestCounts(session)), key)
  const services = useAll(session.cluster.services)
  const hue = useHue('services', key)
  const portTexts = ports.map(({ port, targetPort = port }) => `${port} → ${targetPort}`)
  return (
    <div className="cu-service">
      <Heading hue={hue} cards={[subjectOf(service)]}>
        <ObjectChooser kind="service" chosen={service} objects={services} />
        <b>{isHeadless ? 'headless' : clusterIP || type}</b>
        {ports.length > 0 && (
          <small className="cu-aside truncate">port {portTexts.join(', ')}</small>
        )}
        {failed && <Status tone="red">Failed requests: {failed}</Status>}
        <LastKnown />
      </Heading>
      {type === 'ExternalName' ? (
        <div className="cu-alias">
          <Box>{service.metadata.name}</Box>
          <Arrow>CNAME</Arrow>
          <Box tone="accent" className="truncate">
            {externalName}
          </Box>
          <small>This Service is only a DNS alias. It has no IP address or rules.</small>
        </div>
      ) : (
        <>
          <PodColumn service={service} showsMisses={!isHidden} />
          {hasRules && <NodeRulesColumn service={key} />}
          {isHeadless && (
            <small className="cu-headless">
              Nodes have no rules for it. DNS returns the ready addresses.
            </small>
          )}
        </>
      )}
    </div>
  )
}

function PodColumn({
  service,
  showsMisses,
}: {
  readonly service: Service
  readonly showsMisses: boolean
}) {
  const session = useSession()
  const key = keyOf(service)
  const pods = useAll(session.cluster.pods)
  const endpoints = useValue(viewsOf(session).endpoints).get(key)
  const blindSpot = useBlindSpot(ENDPOINTSLICES, service.metadata.namespace)
  const { shown, moreCount } = useMemo(() => {
    const rows = podRows(service, pods, endpoints ?? [])
    return fitRows(rows.filter(({ match }) => showsMisses || match === 'all'))
  }, [service, pods, endpoints, showsMisses])
  const selector = selectorTerms(service).join(', ')
  const summary = blindSpot ? UNKNOWN_ENDPOINTS : endpointsText(endpoints ?? [])
  return (
    <div className="cu-service-column">
      <p className="cu-service-row">
        <span className="cu-selector">
          <span className="cu-label">{selector ? 'Selector' : 'No selector'}</span>
          {selector && (
            <b className="cu-tag" title={selector}>
              <span className="truncate">{selector}</span>
            </b>
          )}
        </span>
        <span className="cu-label col-3 truncate">
          Endpoints<span className="cu-aside">{!!endpoints?.length && `: ${summary}`}</span>
        </span>
      </p>
      {shown.map((row) => (
        <div
          key={row.key}
          className="cu-service-row"
          data-testid="service-row"
          data-name={row.key}
          data-match={row.match}
        >
          {row.pod && <PodBox pod={row.pod} row={row} />}
          {row.pod && row.endpoint && <Arrow tone="hue" />}
          {row.endpoint ? (
            <EndpointBox service={key} endpoint={row.endpoint} />
          ) : (
            <small className="col-3 self-center truncate">
              {row.match !== 'all' ? 'not selected' : blindSpot ? summary : 'no endpoint'}
            </small>
          )}
        </div>
      ))}
      {moreCount > 0 && (
        <small>
          {moreCount} more {selector ? 'selected pods' : 'endpoints'}
        </small>
      )}
      {shown.length === 0 && <Box look="absent">{summary}</Box>}
    </div>
  )
}

function PodBox({ pod, row }: { readonly pod: Pod; readonly row: PodRow }) {
  const { head, tail } = nameParts(pod)
  const { match, labels } = row
  const text = labels.join(', ')
  return (
    <Box look={match === 'all' ? undefined : 'absent'} title={`${pod.metadata.name}\n${text}`}>
      <b className="cu-pod-name">
        <span className="truncate">{head}</span>
        {tail}
      </b>
      <b className="cu-tag" data-tone={LABEL_TONES[match]}>
        {match === 'near' && <ToneIcon tone="red" />}
        <span className="truncate">{text}</span>
      </b>
    </Box>
  )
}

function EndpointBox({
  service,
  endpoint,
}: {
  readonly service: string
  readonly endpoint: ServiceEndpoint
}) {
  const session = useSession()
  const { pod, address, ready, terminating, node = '' } = endpoint
  const { served, failed } = requestSums(useValue(requestCounts(session)), service, pod || address)
  const isOff = useValue(offMachinesOf(session)).includes(node)
  const [prefix, suffix] = splitAddress(address)
  const tone = ready ? 'green' : terminating ? 'grey' : 'blue'
  const word = ready ? 'ready' : terminating ? 'terminating' : 'not ready'
  const requests = failed ? `${failed} failed` : served
  return (
    <Box
      className="col-3"
      tone={ready ? 'hue' : tone}
      look={isOff ? 'off' : ready ? undefined : 'absent'}
      title={address}
    >
      <ToneIcon tone={tone} />
      <span className="cu-endpoint-address">
        <span>{prefix}</span>
        <b>{suffix}</b>
      </span>
      <small className={`truncate font-semibold ${ready && failed ? 'text-red' : ''}`}>
        {(ready && requests) || word}
      </small>
    </Box>
  )
}
