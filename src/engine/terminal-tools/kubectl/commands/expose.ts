// `kubectl expose`. Mirrors `ExposeServiceOptions.RunExpose` in k8s.io/kubectl.

import { withLastApplied } from '../../../api/apply/last-applied'
import type { Pod, ReplicationController, Service } from '../../../api/generated/core-v1'
import type { LabelSelector } from '../../../api/generated/meta-v1'
import type { KubeObject } from '../../../api/object'
import { SERVICES } from '../../../api/resources'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { forEachFetched } from '../writing/change'
import { applyOverrides } from '../writing/override'
import { withChangeCause } from '../writing/record'
import { createObjectWriter } from '../writing/writing'
import { parseLabels } from './run'

const maxNameLength = 63

export const expose: Command = {
  ...interfaceOf('expose'),
  *run(call) {
    const writer = yield* createObjectWriter(call)
    const printer = new ObjectPrinter(call, { operation: 'exposed', isBuilt: true })
    const { namespace, isNamespaceExplicit } = call.kubeContext
    yield* forEachFetched(call, call.args, function* ({ object }) {
      const service = withChangeCause(call, applyOverrides(call, serviceFor(call, object)))
      if (writer.dryRun === 'client') {
        const { name, ...rest } = service.metadata
        const metadata = { name, ...(isNamespaceExplicit ? { namespace } : {}), ...rest }
        yield* printer.print({ ...service, metadata })
        return
      }
      const toCreate = call.flags.is('save-config') ? withLastApplied(service) : service
      yield* printer.print(yield* writer.create(SERVICES, { namespace }, toCreate))
    })
  },
}

function serviceFor({ flags }: Call, object: KubeObject): KubeObject {
  const flag = (name: string) => flags.text(name)
  const exposedObject = introspect(object)
  const selector = flag('selector') ? parseLabels(flag('selector')) : exposedObject.selector()
  const clusterIP = flag('cluster-ip')
  const numbers = flag('port')
    ? flag('port').split(',')
    : [...new Set(exposedObject.ports.map(numberOf))]
  if (numbers.length === 0 && clusterIP !== 'None') {
    throw new CliFailure("couldn't find port via --port flag or introspection")
  }
  const labels = flag('labels') ? parseLabels(flag('labels')) : object.metadata.labels
  const type = flag('type')
  const affinity = flag('session-affinity')
  if (affinity && affinity !== 'None' && affinity !== 'ClientIP') {
    throw new CliFailure(`unknown session affinity: ${affinity}`)
  }
  const ports = numbers.flatMap((port, index) =>
    portsFor(port, index, numbers.length, exposedObject.ports, flag),
  )
  return {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: {
      name: flag('name') || object.metadata.name.slice(0, maxNameLength),
      ...(labels && Object.keys(labels).length > 0 ? { labels } : {}),
    },
    spec: {
      ...(ports.length > 0 ? { ports } : {}),
      selector,
      ...(clusterIP ? { clusterIP } : {}),
      ...(type ? { type } : {}),
      ...(flag('external-ip') ? { externalIPs: [flag('external-ip')] } : {}),
      ...(affinity ? { sessionAffinity: affinity } : {}),
      ...(type === 'LoadBalancer' && flag('load-balancer-ip')
        ? { loadBalancerIP: flag('load-balancer-ip') }
        : {}),
    },
    status: { loadBalancer: {} },
  } as KubeObject
}

interface ObjectPort {
  readonly port: number
  readonly protocol: string
}

const numberOf = ({ port }: ObjectPort) => String(port)

/**
 * Builds the Service ports for one port number. If the exposed object serves that number over
 * several protocols, the Service gets one port per protocol.
 */
function portsFor(
  text: string,
  index: number,
  count: number,
  objectPorts: readonly ObjectPort[],
  flag: (name: string) => string,
): readonly object[] {
  const port = Number(text)
  if (!/^[-+]?\d+$/.test(text)) {
    throw new CliFailure(`strconv.Atoi: parsing "${text}": invalid syntax`)
  }
  const target = flag('target-port')
  const targetPort = target === '' ? port : /^\d+$/.test(target) ? Number(target) : target
  const objectProtocols = objectPorts
    .filter((objectPort) => objectPort.port === port)
    .map(({ protocol }) => protocol)
  const protocols = flag('protocol') ? [flag('protocol')] : [...new Set(objectProtocols)]
  const base = count > 1 ? `port-${index + 1}` : ''
  if (protocols.length < 2) {
    return [{ ...(base ? { name: base } : {}), protocol: protocols[0] ?? 'TCP', port, targetPort }]
  }
  return protocols.map((protocol) => ({
    name: `port-${index + 1}-${protocol.toLowerCase()}`,
    protocol,
    port,
    targetPort,
  }))
}

interface ExposedObject {
  readonly ports: readonly ObjectPort[]
  selector(): { readonly [label: string]: string }
}

interface Workload extends KubeObject {
  readonly spec: { readonly selector?: LabelSelector; readonly template: Pod }
}

/**
 * Reads the ports and the pod selector of the object to expose. The selector is computed lazily,
 * because it can fail and is not needed with `--selector`.
 */
function introspect(object: KubeObject): ExposedObject {
  const { kind = '' } = object
  const errorPrefix = "couldn't retrieve selectors via --selector flag or introspection: "
  if (kind === 'Service') {
    const { ports = [], selector } = (object as Service).spec!
    return {
      ports: ports.map(({ port, protocol = 'TCP' }) => ({ port, protocol })),
      selector() {
        if (selector && Object.keys(selector).length > 0) return selector
        throw new CliFailure(`${errorPrefix}the service has no pod selector set`)
      },
    }
  }
  if (kind === 'Pod') {
    const { labels = {} } = object.metadata
    return {
      ports: portsOf(object as Pod),
      selector() {
        if (Object.keys(labels).length > 0) return labels
        throw new CliFailure(`${errorPrefix}the pod has no labels and cannot be exposed`)
      },
    }
  }
  if (kind === 'ReplicationController') {
    const { spec } = object as ReplicationController
    return { ports: portsOf(spec?.template as Pod), selector: () => spec?.selector ?? {} }
  }
  if (kind !== 'Deployment' && kind !== 'ReplicaSet')
    throw new CliFailure(`cannot expose a ${kind}`)
  const { selector, template } = (object as Workload).spec
  return {
    ports: portsOf(template),
    selector() {
      const { matchLabels = {}, matchExpressions = [] } = selector ?? {}
      if (matchExpressions.length === 0) return matchLabels
      const formatted = JSON.stringify(matchExpressions)
      throw new CliFailure(
        `${errorPrefix}couldn't convert expressions - "${formatted}" to map-based selector format`,
      )
    },
  }
}

const portsOf = ({ spec }: Pod): readonly ObjectPort[] =>
  (spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.map(({ containerPort, protocol = 'TCP' }) => ({ port: containerPort, protocol })),
  )
