import './port-path.css'
import { type ComponentProps, useState } from 'react'
import type { Pod, Service, ServicePort } from '#engine/api/generated/core-v1'
import { owningServiceKey } from '#engine/api/networking/endpoint-slice'
import { selectorTerms, usesSelector } from '#engine/api/networking/service-selector'
import { targetPortOf } from '#engine/api/networking/target-port'
import { keyOf } from '#engine/api/object'
import { ENDPOINTSLICES, SERVICES } from '#engine/api/resources'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import type { PicturePart, ServicePart } from '#engine/lab/lessons/mark'
import { viewsOf } from '../../../kinds/cluster/views'
import { useBlindSpot } from '../../../kinds/cluster/visibility'
import { podIp } from '../../../kinds/pod/phase'
import { UNKNOWN_ENDPOINTS } from '../../../kinds/service/endpoints'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useValue } from '../../../session/sources/hooks'
import { hidesExplanations, spoilersStore } from '../../../session/teaching/spoilers'
import { Arrow, Box, Heading, litBy } from '../parts'
import { type PortEnd, PortEnds } from './port-ends'
import { type Declared, declaredSentence, leadsTo, portText } from './port-model'
import { podRows } from './service-model'

interface ServiceProps {
  readonly service: Service
  readonly mark: PicturePart<ServicePart> | undefined
}

/** `port` is undefined for a Service without ports. */
type PortProps = ServiceProps & { readonly port: ServicePort | undefined }

interface FieldProps extends ComponentProps<'span'> {
  readonly name: string
  readonly mark?: PicturePart | undefined
}

/** A value under the name of its field. It is outlined if that is the highlighted manifest field. */
function Field({ name, mark, children, ...rest }: FieldProps) {
  return (
    <span className="path-field" data-field={name} {...litBy(mark, name)} {...rest}>
      <small>{name}</small> <code>{children ?? 'not set'}</code>
    </span>
  )
}

const itemOf = ({ port, protocol }: ServicePort) => portText(port, protocol)

/** The path of one of a Service's ports, from its callers to what listens in its pods. */
export function PortPath(props: ServiceProps & { readonly declared: Declared | undefined }) {
  const { service, declared } = props
  const { type, clusterIP, externalName, ports = [] } = service.spec
  const [chosen, choose] = useState<string>()
  const isMarked = (one: ServicePort) =>
    declared ? leadsTo(declared, one) : itemOf(one) === props.mark?.item
  const marked = ports.find(isMarked) ?? ports[0]
  const port = ports.find((one) => itemOf(one) === chosen) ?? marked
  const mark = props.mark?.item && port !== marked ? undefined : props.mark
  const ends = useEnds(service, port)
  const blindSpot = useBlindSpot(ENDPOINTSLICES, service.metadata.namespace)
  const selector = selectorTerms(service).join(', ')
  const explains = !spoilersStore.use(hidesExplanations)
  const absence = selector && explains ? `No running pod has ${selector}` : 'no endpoints'
  const isHeadless = clusterIP === 'None'
  return (
    <div className="path">
      <p className="path-fields cu-flow">
        {declared ? (
          <DeclaredField declared={declared} service={service} />
        ) : (
          <Field name="type" mark={mark}>
            {type}
          </Field>
        )}
        {mark?.part === 'externalName' && (
          <Field name="externalName" mark={mark}>
            {externalName} (ignored for this type)
          </Field>
        )}
        {(ports.length > 1 || mark?.part === 'ports') && (
          <Field name="ports" mark={mark}>
            {ports.map((one) => (
              <button
                key={itemOf(one)}
                type="button"
                className="btn btn-quiet cu-button"
                aria-pressed={one === port}
                onClick={() => choose(itemOf(one))}
              >
                {itemOf(one)} {one.name}
              </button>
            ))}
            {ports.length === 0 && 'none'}
          </Field>
        )}
      </p>
      <div className="cu-stack path-callers">
        {!isHeadless && <FromOutside service={service} port={port} mark={mark} />}
        <FromPod service={service} port={port} mark={mark} />
      </div>
      <Arrow />
      {isHeadless ? (
        <Dns
          port={port}
          mark={mark}
          hasRecords={!!blindSpot || ends.some(({ unused }) => !unused)}
        />
      ) : (
        <Box className="path-middle" {...litBy(mark, 'targetPort')}>
          <small>{selector ? 'The node forwards to' : 'Ignored without a selector'}</small>
          <Field name="targetPort">{port?.targetPort}</Field>
        </Box>
      )}
      <Arrow />
      <PortEnds ends={ends} absence={blindSpot ? UNKNOWN_ENDPOINTS : absence} />
    </div>
  )
}

function useEnds(service: Service, port: ServicePort | undefined): readonly PortEnd[] {
  const session = useSession()
  const key = keyOf(service)
  const pods = useAll(session.cluster.pods)
  const endpoints = useValue(viewsOf(session).endpoints).get(key) ?? []
  const slices = useAll(session.cluster.endpointSlices)
  const blindSpot = useBlindSpot(ENDPOINTSLICES, service.metadata.namespace)
  const portInSlice = (address = '') =>
    slices
      .filter((slice) => owningServiceKey(slice) === key)
      .filter((slice) => slice.endpoints?.some(({ addresses }) => addresses.includes(address)))
      .flatMap((slice) => slice.ports ?? [])
      .find(({ name = '' }) => name === (port?.name ?? ''))?.port
  return podRows(service, pods, endpoints).map(({ key, pod, endpoint }) => {
    const isSelected = pod && usesSelector(service)
    const number = port && (isSelected ? targetPortOf(pod, port) : portInSlice(endpoint?.address))
    const state = endpoint?.terminating ? 'terminating' : endpoint ? 'not ready' : 'no endpoint'
    return {
      key,
      pod,
      address: endpoint?.address ?? (pod && podIp(pod)),
      port: number ? portText(number, port.protocol) : undefined,
      missingName: isSelected && port && !number ? `${port.targetPort}` : undefined,
      unused: endpoint?.ready || blindSpot ? undefined : state,
    }
  })
}

function FromOutside({ service, port, mark }: PortProps) {
  const { type, externalIPs = [], externalTrafficPolicy } = service.spec
  const isBalanced = type === 'LoadBalancer'
  const address = isBalanced ? (balancerAddresses(service)[0] ?? '<pending>') : externalIPs[0]
  const isClosed = !address && !port?.nodePort
  return (
    <Box look={isClosed ? 'absent' : undefined}>
      <b>From outside</b>
      {isClosed && <small> no address with type {type}</small>}
      {port?.nodePort && (
        <small>
          {' '}
          {externalTrafficPolicy === 'Local' ? 'only at nodes with a ready pod' : 'at any node'}
        </small>
      )}
      <p>
        {address && (
          <Field name={isBalanced ? 'load balancer' : 'externalIPs'}>
            {address}:{port && itemOf(port)}
          </Field>
        )}
        {port?.nodePort && (address ? <small>or</small> : <Field name="address">node IP</Field>)}
        {(port?.nodePort || mark?.part === 'nodePort') && (
          <Field name="nodePort" mark={mark}>
            {port?.nodePort}
          </Field>
        )}
      </p>
    </Box>
  )
}

function FromPod({ service: { metadata, spec }, port, mark }: PortProps) {
  const { name, namespace } = metadata
  const isHeadless = spec.clusterIP === 'None'
  return (
    <Box>
      <b>From a pod</b>
      <p>
        <Field name="name">{namespace === 'default' ? name : `${name}.${namespace}`}</Field>
        {!isHeadless && <Arrow />}
        <Field name="clusterIP" mark={mark}>
          {spec.clusterIP}
        </Field>
        {!isHeadless && (
          <Field name="port" mark={mark}>
            {port && itemOf(port)}
          </Field>
        )}
      </p>
    </Box>
  )
}

/** The box for a headless Service's DNS records. Other Services show the node's forwarding here. */
function Dns({
  port,
  mark,
  hasRecords,
}: Omit<PortProps, 'service'> & { readonly hasRecords: boolean }) {
  const explains = !spoilersStore.use(hidesExplanations)
  return (
    <Box className="path-middle path-dns">
      <b>DNS</b>
      {explains && (
        <small>
          {hasRecords ? "returns the ready endpoints' addresses" : 'NXDOMAIN: no endpoint is ready'}
        </small>
      )}
      {port && (
        <p>
          <Field name="port" mark={mark}>
            {itemOf(port)}
          </Field>
          <Field name="targetPort" mark={mark}>
            {port.targetPort}
          </Field>
        </p>
      )}
      {explains && port && <small>Nothing translates the port: callers use the pod's own.</small>}
    </Box>
  )
}

function DeclaredField({
  declared,
  service,
}: {
  readonly declared: Declared
  readonly service?: Service
}) {
  const explains = !spoilersStore.use(hidesExplanations)
  const texts = declared.ports.map(
    ({ containerPort, protocol, name }) =>
      `${portText(containerPort, protocol)}${name ? ` (${name})` : ''}`,
  )
  return (
    <span className="cu-box" data-lit>
      <Field name="containerPort">{texts.join(', ') || undefined}</Field>{' '}
      {explains && <small>{declaredSentence(declared, service)}</small>}
    </span>
  )
}

/** The `containerPort` of a workload that no Service selects, against what really listens. */
export function DeclaredPorts({
  declared,
  pods,
}: {
  readonly declared: Declared
  readonly pods: readonly Pod[]
}) {
  const {
    workload,
    ports: [first],
  } = declared
  const blindSpot = useBlindSpot(SERVICES, workload.metadata.namespace)
  const port = first && portText(first.containerPort, first.protocol)
  const ends = pods.map((pod) => ({ key: keyOf(pod), pod, address: podIp(pod), port }))
  return (
    <div className="path path-direct">
      <Heading title="Ports" cards={[subjectOf(workload)]}>
        <b className="truncate">
          {workload.kind} {workload.metadata.name}
        </b>
      </Heading>
      <p className="path-fields cu-flow">
        <DeclaredField declared={declared} />
      </p>
      <Box className="path-callers">
        <b>From a pod</b> <small>at the pod's own IP</small>
        <br />
        <small>{blindSpot ?? 'No Service selects these pods.'}</small>
      </Box>
      <Arrow />
      <PortEnds ends={ends} absence="No pod runs" />
    </div>
  )
}

/** An ExternalName Service, which is only a DNS record. */
export function Alias({ service, mark }: ServiceProps) {
  const { type, externalName, ports = [] } = service.spec
  const port = ports.find((one) => itemOf(one) === mark?.item)
  const ignored: { readonly [part in Exclude<ServicePart, 'type' | 'externalName'>]: unknown } = {
    ports: ports.map(itemOf).join(', '),
    clusterIP: undefined,
    port: port?.port,
    targetPort: port?.targetPort,
    nodePort: port?.nodePort,
    containerPort: undefined,
  }
  return (
    <div className="cu-alias cu-flow">
      <Field name="type" mark={mark}>
        {type}
      </Field>
      <Box>{service.metadata.name}</Box>
      <Arrow>CNAME</Arrow>
      <Box tone="accent" {...litBy(mark, 'externalName')}>
        <Field name="externalName">{externalName}</Field>
      </Box>
      {mark && mark.part !== 'type' && mark.part !== 'externalName' && (
        <Field name={mark.part} mark={mark}>
          {ignored[mark.part] ? `${ignored[mark.part]} (ignored)` : undefined}
        </Field>
      )}
      <small>This Service is only a DNS alias. It has no IP address or rules.</small>
    </div>
  )
}
