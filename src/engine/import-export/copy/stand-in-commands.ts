// The lab commands that make every container of a copy a stand-in.
import type { Container, PodSpec, Service } from '../../api/generated/core-v1'
import { validateImageReference } from '../../api/images/image-reference'
import type { Labels } from '../../api/machinery/selectors'
import { serviceSelects } from '../../api/networking/service-selector'
import type { LabCommand } from '../../lab/commands/commands'
import type { StandInContainer, StandInExit } from '../../lab/commands/stand-ins'
import { isPort } from '../../std/ports'
import { allContainersOf } from './pod-spec'

export const standInNote =
  "No container runs its real program, even of a known image. Each is a stand-in that listens on the pod's ports and passes its probes and hooks. Init containers and Jobs succeed."

/** A pod or a pod template of the copy. */
export interface PodShape {
  readonly namespace: string
  readonly labels: Labels | undefined
  readonly spec: PodSpec
  /** The name of a running pod that isn't restarted. Undefined for other pods and templates. */
  readonly longRunningPod?: string | undefined
}

export interface StandInFaults {
  readonly exits: ReadonlyMap<string, readonly StandInExit[]>
  readonly missingImages: ReadonlySet<string>
}

export function standInCommands(
  shapes: readonly PodShape[],
  services: readonly Service[],
  { exits, missingImages }: StandInFaults,
): readonly LabCommand[] {
  const namespaces = new Set(shapes.map(({ namespace }) => namespace))
  return [...namespaces].map((namespace) => {
    const own = shapes.filter((shape) => shape.namespace === namespace)
    const containers = new Map<string, StandInContainer>()
    for (const shape of own) {
      const targetPorts = undeclaredPorts(shape, services)
      for (const container of allContainersOf(shape.spec).filter(hasValidImage)) {
        const { name, image = '', imagePullPolicy } = container
        const earlier = containers.get(`${name} ${image}`)
        const added = container === shape.spec.containers[0] ? targetPorts : []
        const ports = [...new Set([...(earlier?.ports ?? []), ...added, ...hookPorts(container)])]
        const pull = missingImages.has(image) ? 'fails' : imagePullPolicy === 'Never' && 'preloaded'
        const standIn = { ...earlier, name, image, ...(ports.length > 0 && { ports }) }
        containers.set(`${name} ${image}`, pull ? { ...standIn, pull } : standIn)
      }
    }
    const servers = own.flatMap(({ longRunningPod: pod, spec }) =>
      pod
        ? spec.containers.filter(hasValidImage).map(({ name }) => ({ pod, container: name }))
        : [],
    )
    return {
      type: 'addStandIns',
      namespace,
      containers: [...containers.values()],
      exits: exits.get(namespace) ?? [],
      servers,
    }
  })
}

const hasValidImage = ({ name, image }: Container): boolean =>
  Boolean(name && image && !validateImageReference(image))

const hookPorts = ({ lifecycle }: Container): readonly number[] =>
  [lifecycle?.postStart?.httpGet?.port, lifecycle?.preStop?.httpGet?.port].filter(isPort)

/** The target ports of a pod's Services that none of its containers declares. */
function undeclaredPorts(shape: PodShape, services: readonly Service[]): number[] {
  const declared = allContainersOf(shape.spec).flatMap(({ ports = [] }) => ports)
  return services
    .filter((service) => serviceSelects(service, shape))
    .flatMap((service) => service.spec.ports ?? [])
    .map(({ port, targetPort = port }) => targetPort)
    .filter(isPort)
    .filter((port) => !declared.some(({ containerPort }) => containerPort === port))
}
