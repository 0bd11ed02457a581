// The model of the path of a Service's port: where it ends in each pod, and what listens there.
import type {
  ContainerPort,
  Pod,
  PodSpec,
  Service,
  ServicePort,
} from '#engine/api/generated/core-v1'
import { serviceSelects } from '#engine/api/networking/service-selector'
import type { KubeObject } from '#engine/api/object'
import { predictLabels, templateOf } from '#engine/explain/references/pod-template'
import { shortImage } from '#engine/lab/explanations/pod-names'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import type { PicturePart } from '#engine/lab/lessons/mark'

/** Formats a port as `80` or `53/UDP`, the form in which `PicturePart.item` names a highlighted port. */
export const portText = (port: number | string, protocol = 'TCP'): string =>
  protocol === 'TCP' ? `${port}` : `${port}/${protocol}`

export interface Listening {
  /** `guessed` if a generic server runs in place of an unknown program. `unknown` if the port can't be inspected. */
  readonly type: 'open' | 'refused' | 'guessed' | 'stopped' | 'unknown'
  /** `nginx listens on 80` */
  readonly text: string
}

/** Compares a port, in the form of `portText`, with the sockets that are really open in a pod. */
export function listeningIn(
  pod: Pod,
  inspection: PodInspection,
  port: string | undefined,
): Listening {
  const specs = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
  const running = inspection.containers.flatMap(({ name, source, contents }) => {
    const image = specs.find((one) => one.name === name)?.image ?? name
    const program = shortImage(image).replace(/[:@].*/, '')
    return contents ? { ...contents, program, isGuess: source === 'guessed' } : []
  })
  // The inspection reads the container runtime. If that is down, the containers may still run and listen.
  if (!inspection.machine) return { type: 'unknown', text: '' }
  if (running.length === 0) return { type: 'stopped', text: 'no container runs' }
  const socket = port?.toLowerCase() ?? ''
  const owner = running.find(({ ports }) => ports.includes(socket))
  if (owner) {
    const isLocal = owner.loopbackPorts.includes(socket)
    const where = `${port}${isLocal ? ', only for localhost' : ''}`
    if (owner.isGuess) return { type: 'guessed', text: `a stand-in listens on ${where}` }
    return { type: isLocal ? 'refused' : 'open', text: `${owner.program} listens on ${where}` }
  }
  if (pod.spec.hostNetwork || socket.endsWith('/sctp') || running.some((one) => one.isComponent))
    return { type: 'unknown', text: '' }
  const texts = running
    .filter(({ ports }) => ports.length > 0)
    .map(({ program, isGuess, ports }) => {
      return `${isGuess ? 'a stand-in' : program} listens on ${ports.join(', ').toUpperCase()}`
    })
  const text = texts.join('; ') || 'nothing listens'
  if (running.some(({ isGuess }) => isGuess))
    return { type: 'guessed', text: port ? `refused, ${text}` : text }
  return { type: port ? 'refused' : 'unknown', text }
}

/** The highlighted entries of a container's `ports`, with their workload. */
export interface Declared {
  readonly workload: KubeObject
  readonly spec: PodSpec
  readonly ports: readonly ContainerPort[]
}

/** Returns the highlighted `containerPort`, or all ports if it is gone. Undefined unless the object is a workload. */
export function declaredPorts(
  workload: KubeObject,
  mark: PicturePart | undefined,
): Declared | undefined {
  const spec = templateOf(workload)?.spec
  if (!spec) return undefined
  const all = [...spec.containers, ...(spec.initContainers ?? [])]
    .filter(({ name }) => name === (mark?.container ?? name))
    .flatMap(({ ports = [] }) => ports)
  const marked = all.filter((one) => portText(one.containerPort, one.protocol) === mark?.item)
  return { workload, spec, ports: marked.length > 0 ? marked : all }
}

/** Whether a Service's port leads to one of the declared ports, by its name or its number. */
export function leadsTo({ ports }: Declared, servicePort: ServicePort): boolean {
  const { port, targetPort = port, protocol = 'TCP' } = servicePort
  return ports.some(
    (one) =>
      (one.protocol ?? 'TCP') === protocol && [one.name, one.containerPort].includes(targetPort),
  )
}

/** Returns a Service that selects the workload's pods, if possible one that leads to the port. */
export function serviceFor(declared: Declared, services: readonly Service[]): Service | undefined {
  const { namespace } = declared.workload.metadata
  const labelSets = predictLabels(declared.workload)
  const selecting = services.filter((service) =>
    labelSets.some((labels) => serviceSelects(service, { namespace, labels })),
  )
  const having = (test: (port: ServicePort) => boolean) =>
    selecting.find(({ spec }) => spec.ports?.some((port) => leadsTo(declared, port) && test(port)))
  return (
    having(({ targetPort }) => typeof targetPort === 'string') ?? having(() => true) ?? selecting[0]
  )
}

/** Explains what depends on the declared ports. */
export function declaredSentence(declared: Declared, service: Service | undefined): string {
  const naming = service?.spec.ports?.find(
    (port) => typeof port.targetPort === 'string' && leadsTo(declared, port),
  )
  if (naming) return `targetPort ${naming.targetPort} takes its number from here.`
  const hostPort = declared.ports.find((one) => one.hostPort)?.hostPort
  if (hostPort) return `hostPort ${hostPort} of the pod's node leads to it.`
  const probed = declared.spec.containers
    .flatMap((one) => [one.startupProbe, one.livenessProbe, one.readinessProbe])
    .map((probe) => (probe?.httpGet ?? probe?.tcpSocket)?.port)
  if (declared.ports.some(({ name }) => name && probed.includes(name)))
    return 'A probe uses it by its name. It opens no port.'
  return 'It only informs: it opens no port, and closes none.'
}
