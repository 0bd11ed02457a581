import type { Pod, Service } from '../../../api/generated/core-v1'
import { serviceSelects } from '../../../api/networking/service-selector'
import type { Reflector } from '../../../client/reflector'

export type EnvVariables = { readonly [name: string]: string }

/**
 * Provides the environment variables by which containers find Services without DNS: those of their
 * namespace that exist when the container starts, and always `kubernetes`. The kubelet's
 * `getServiceEnvVarMap`.
 */
export class ServiceEnvironments {
  readonly #services: Reflector<Service>
  readonly #byNamespace = new Map<string, EnvVariables>()
  #list: readonly Service[] | undefined

  constructor(services: Reflector<Service>) {
    this.#services = services
    const invalidate = () => {
      this.#byNamespace.clear()
      this.#list = undefined
    }
    services.addHandler({ onAdd: invalidate, onUpdate: invalidate, onDelete: invalidate })
  }

  /**
   * Whether the initial list of Services has arrived. Until then, the Service environment variables
   * are unknown.
   */
  get hasSynced(): boolean {
    return this.#services.synced
  }

  /**
   * Returns the Service variables for a pod in this namespace. `links` is the pod's
   * `enableServiceLinks`.
   */
  forNamespace(namespace: string, links: boolean): EnvVariables {
    const key = links ? namespace : ''
    let environment = this.#byNamespace.get(key)
    if (!environment) {
      environment = serviceVariables(this.#services.values(), key)
      this.#byNamespace.set(key, environment)
    }
    return environment
  }

  /** Returns all Services, as the same array until one of them changes. */
  list(): readonly Service[] {
    this.#list ??= [...this.#services.values()]
    return this.#list
  }

  /** Returns the numeric target ports of the Services that select a pod. */
  targetPortsOf(pod: Pod): readonly number[] {
    const ports: number[] = []
    for (const service of this.#services.values()) {
      if (!serviceSelects(service, pod.metadata)) continue
      for (const { targetPort } of service.spec.ports ?? [])
        if (typeof targetPort === 'number') ports.push(targetPort)
    }
    return ports
  }
}

/**
 * Returns the variables of the `kubernetes` Service and of the namespace's Services that have a
 * cluster IP. An empty namespace selects only the former.
 */
export function serviceVariables(services: Iterable<Service>, namespace: string): EnvVariables {
  const perService: EnvVariables[] = []
  for (const service of services) {
    const { metadata, spec } = service
    const isApiServer = metadata.namespace === 'default' && metadata.name === 'kubernetes'
    if (!isApiServer && metadata.namespace !== namespace) continue
    if (!spec?.clusterIP || spec.clusterIP === 'None') continue
    perService.push(variablesOf(service))
  }
  const environment: { [name: string]: string } = {}
  for (const variables of perService) Object.assign(environment, variables)
  return environment
}

function variablesOf({ metadata, spec }: Service): EnvVariables {
  const name = variableName(metadata.name)
  const ip = spec?.clusterIP ?? ''
  const host = ip.includes(':') ? `[${ip}]` : ip
  const variables: { [name: string]: string } = { [`${name}_SERVICE_HOST`]: ip }
  const ports = spec?.ports ?? []
  if (ports[0]) variables[`${name}_SERVICE_PORT`] = String(ports[0].port)
  for (const { name: portName, port } of ports) {
    if (portName) variables[`${name}_SERVICE_PORT_${variableName(portName)}`] = String(port)
  }
  ports.forEach(({ port, protocol = 'TCP' }, i) => {
    const proto = protocol.toLowerCase()
    const url = `${proto}://${host}:${port}`
    const prefix = `${name}_PORT_${port}_${protocol}`
    if (i === 0) variables[`${name}_PORT`] = url
    variables[prefix] = url
    variables[`${prefix}_PROTO`] = proto
    variables[`${prefix}_PORT`] = String(port)
    variables[`${prefix}_ADDR`] = ip
  })
  return variables
}

const variableName = (text: string) => text.replaceAll('-', '_').toUpperCase()
