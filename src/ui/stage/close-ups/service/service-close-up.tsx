import './service.css'
import { useMemo, useState } from 'react'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { selectorTerms } from '#engine/api/networking/service-selector'
import { keyOf } from '#engine/api/object'
import { ENDPOINTSLICES } from '#engine/api/resources'
import type { PicturePart, ServicePart } from '#engine/lab/lessons/mark'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { labelsActions } from '../../../commands/close-up-actions'
import { useTargetPods } from '../../../kinds/cluster/target-pods'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { viewsOf } from '../../../kinds/cluster/views'
import { useBlindSpot } from '../../../kinds/cluster/visibility'
import { nameParts } from '../../../kinds/pod/names'
import { offMachinesOf } from '../../../kinds/pod/off'
import { podView } from '../../../kinds/pod/state'
import {
  endpointsText,
  type ServiceEndpoint,
  UNKNOWN_ENDPOINTS,
} from '../../../kinds/service/endpoints'
import { useHue } from '../../../kinds/workloads/hues'
import { cubeOf } from '../../../marks/looks'
import { Cube } from '../../../marks/pod-cube'
import { ToneIcon } from '../../../marks/tone-icon'
import { useCapability } from '../../../session/capabilities'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useValue } from '../../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../../session/teaching/spoilers'
import { requestCounts } from '../../requests/flow-context'
import { LastKnown, Missing, ObjectChooser } from '../object-parts'
import { Arrow, Box, Heading, Status } from '../parts'
import { ViewSwitch } from '../view-switch'
import { NodeRulesColumn } from './node-rules'
import { type Declared, declaredPorts, serviceFor } from './port-model'
import { Alias, DeclaredPorts, PortPath } from './port-path'
import { fitRows, podRows, requestSums, splitAddress } from './service-model'

const VIEW_NAMES = { ports: 'Ports', endpoints: 'Endpoints' }

/**
 * Draws how a Service's ports reach its pods, or how its pods become endpoints and then rules on each node. If a
 * `containerPort` is highlighted, the close-up's object is a workload, and a Service that selects it is drawn.
 */
export default function ServiceCloseUp({ closeUp }: { readonly closeUp: CloseUp<'service'> }) {
  const { objects, mark } = closeUp
  const object = useTargetObjects(objects).at(-1)
  const pods = useTargetPods(objects)
  const services = useAll(useSession().cluster.services)
  if (!object) {
    return (
      <Missing noun={mark?.part === 'containerPort' ? 'workload' : 'Service'} target={objects} />
    )
  }
  const declared = declaredPorts(object, mark)
  const service = declared ? serviceFor(declared, services) : (object as Service)
  return service ? (
    // The `key` resets the chosen view when another manifest field is highlighted.
    <ServiceDiagram key={JSON.stringify(mark)} service={service} mark={mark} declared={declared} />
  ) : (
    <DeclaredPorts declared={declared!} pods={pods} />
  )
}

interface DiagramProps {
  readonly service: Service
  readonly mark: PicturePart<ServicePart> | undefined
  readonly declared: Declared | undefined
}

function ServiceDiagram({ service, mark, declared }: DiagramProps) {
  const [view, setView] = useState<string>(mark ? 'ports' : 'endpoints')
  const session = useSession()
  const key = keyOf(service)
  const { type, clusterIP, ports = [] } = service.spec ?? {}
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
        {view === 'endpoints' && (
          <b className="cu-aside">{isHeadless ? 'headless' : clusterIP || type}</b>
        )}
        {view === 'endpoints' && ports.length > 0 && (
          <small className="cu-aside truncate">port {portTexts.join(', ')}</small>
        )}
        {failed && <Status tone="red">Failed requests: {failed}</Status>}
        <LastKnown />
        {type !== 'ExternalName' && (
          <ViewSwitch
            views={['ports', 'endpoints']}
            names={VIEW_NAMES}
            value={view}
            onChange={setView}
          />
        )}
      </Heading>
      {type === 'ExternalName' ? (
        <Alias service={service} mark={mark} />
      ) : view === 'ports' ? (
        <PortPath service={service} mark={mark} declared={declared} />
      ) : (
        <>
          <PodColumn service={service} />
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

function PodColumn({ service }: { readonly service: Service }) {
  const session = useSession()
  const key = keyOf(service)
  const pods = useAll(session.cluster.pods)
  const endpoints = useValue(viewsOf(session).endpoints).get(key)
  const blindSpot = useBlindSpot(ENDPOINTSLICES, service.metadata.namespace)
  const rows = useMemo(() => podRows(service, pods, endpoints ?? []), [service, pods, endpoints])
  const shown = fitRows(rows)
  const moreCount = rows.length - shown.length
  const selector = selectorTerms(service).join(', ')
  const summary = blindSpot ? UNKNOWN_ENDPOINTS : endpointsText(endpoints ?? [])
  return (
    <div className="cu-service-column cu-stack">
      <p className="cu-service-row">
        <span className="cu-selector cu-line">
          <span className="cu-label">{selector ? 'Pods with' : 'No selector'}</span>
          {selector && (
            <button
              type="button"
              className="cu-tag"
              title={`Show labels: ${selector}`}
              onClick={labelsActions(session, subjectOf(service))[0]?.run}
            >
              <b className="truncate">{selector}</b>
            </button>
          )}
        </span>
        <span className="cu-label col-3 truncate">
          Endpoints<span className="cu-aside">{!!endpoints?.length && `: ${summary}`}</span>
        </span>
      </p>
      {shown.map((row) => (
        <div key={row.key} className="cu-service-row" data-testid="service-row" data-name={row.key}>
          {row.pod && <PodBox pod={row.pod} />}
          {row.pod && row.endpoint && <Arrow tone="hue" />}
          {row.endpoint ? (
            <EndpointBox service={key} endpoint={row.endpoint} />
          ) : (
            <small className="col-3 self-center truncate">
              {blindSpot ? summary : 'no endpoint'}
            </small>
          )}
        </div>
      ))}
      {moreCount > 0 && (
        <small>
          {moreCount} more {selector ? 'selected pods' : 'endpoints'}
        </small>
      )}
      {shown.length === 0 && (
        <Box className="cu-line" look="absent">
          {summary}
        </Box>
      )}
    </div>
  )
}

function PodBox({ pod }: { readonly pod: Pod }) {
  const { head, tail } = nameParts(pod)
  const nodeReady = useValue(viewsOf(useSession()).nodeReady)
  const view = podView(pod, { nodeReady: nodeReady[pod.spec.nodeName ?? ''] })
  return (
    <Box className="cu-line" title={pod.metadata.name}>
      <Cube look={cubeOf(view)} size={16} />
      <b className="cu-pod-name">
        <span className="truncate">{head}</span>
        {tail}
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
      className="col-3 cu-line"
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
