import type {
  Container,
  ContainerState,
  ContainerStatus,
  EnvVar,
  Pod,
  Probe,
  ResourceRequirements,
} from '../../../api/generated/core-v1'
import { compareText, goQuote } from '../../../std/go-text'
import type { Description } from './description'
import { fieldValue, resourceValue } from './field-values'
import { formatRfc1123, formatTrueFalse, sortedKeys } from './values'

interface ContainerOwner {
  /**
   * The pod that the containers belong to. Undefined for a pod template, which has no running
   * containers.
   */
  readonly pod?: Pod
  readonly statuses?: readonly ContainerStatus[] | undefined
}

/**
 * Adds a heading and describes the containers below it. In a pod template, each container name is
 * indented by one more space. kubectl's `describeContainers`.
 */
export function addContainers(
  to: Description,
  title: string,
  containers: readonly Container[],
  { pod, statuses = [] }: ContainerOwner = {},
): void {
  const isTemplate = pod === undefined
  to.line(isTemplate ? 1 : 0, `${title}:${containers.length === 0 ? ' <none>' : ''}`)
  for (const container of containers) {
    const status = statuses.find(({ name }) => name === container.name)
    to.line(1, `${isTemplate ? ' ' : ''}${container.name}:`)
    addBasics(to, container, status)
    for (const [name, values] of [
      ['Command', container.command],
      ['Args', container.args],
    ] as const) {
      if (!values?.length) continue
      to.line(2, `${name}:`)
      for (const line of values.flatMap((value) => value.split('\n'))) to.line(3, line)
    }
    if (status) {
      addState(to, 'State', status.state)
      if (status.lastState?.terminated) addState(to, 'Last State', status.lastState)
      to.line(2, 'Ready:', formatTrueFalse(status.ready))
      to.line(2, 'Restart Count:', status.restartCount)
    }
    addResources(to, container.resources, 2)
    if (container.livenessProbe) to.line(2, 'Liveness:', probeText(container.livenessProbe))
    if (container.readinessProbe) to.line(2, 'Readiness:', probeText(container.readinessProbe))
    if (container.startupProbe) to.line(2, 'Startup:', probeText(container.startupProbe))
    addVariables(to, container, pod)
    addMounts(to, container)
  }
}

function addBasics(to: Description, container: Container, status?: ContainerStatus): void {
  const { image, ports = [], securityContext } = container
  if (status) to.line(2, 'Container ID:', status.containerID ?? '')
  to.line(2, 'Image:', image ?? '')
  if (status) to.line(2, 'Image ID:', status.imageID)
  const [s, none] = ports.length > 1 ? ['s', ''] : ['', '<none>']
  const formatPorts = (of: 'containerPort' | 'hostPort') =>
    ports
      .map((port) => {
        const name = port.name ? ` (${port.name})` : ''
        return `${port[of] ?? 0}/${port.protocol ?? 'TCP'}${name}`
      })
      .join(', ') || none
  to.line(2, `Port${s}:`, formatPorts('containerPort'))
  to.line(2, `Host Port${s}:`, formatPorts('hostPort'))
  const profile = securityContext?.seccompProfile
  if (profile) {
    to.line(2, 'SeccompProfile:', profile.type)
    if (profile.type === 'Localhost') to.line(3, 'LocalhostProfile:', profile.localhostProfile)
  }
}

function addState(to: Description, title: string, state: ContainerState | undefined): void {
  const { running, terminated, waiting } = state ?? {}
  if (running)
    to.line(2, `${title}:`, 'Running').line(3, 'Started:', formatRfc1123(running.startedAt))
  else if (terminated) {
    to.line(2, `${title}:`, 'Terminated')
    if (terminated.reason) to.line(3, 'Reason:', terminated.reason)
    if (terminated.message) to.line(3, 'Message:', terminated.message)
    to.line(3, 'Exit Code:', terminated.exitCode)
    if (terminated.signal) to.line(3, 'Signal:', terminated.signal)
    to.line(3, 'Started:', formatRfc1123(terminated.startedAt))
    to.line(3, 'Finished:', formatRfc1123(terminated.finishedAt))
  } else {
    to.line(2, `${title}:`, 'Waiting')
    if (waiting?.reason) to.line(3, 'Reason:', waiting.reason)
  }
}

export function addResources(
  to: Description,
  resources: ResourceRequirements | undefined,
  level: number,
): void {
  for (const [title, amounts] of [
    ['Limits', resources?.limits],
    ['Requests', resources?.requests],
  ] as const) {
    const names = sortedKeys(amounts)
    if (names.length > 0) to.line(level, `${title}:`)
    for (const name of names) to.line(level + 1, `${name}:`, amounts?.[name])
  }
}

export function probeText(probe: Probe): string {
  const { exec, httpGet, tcpSocket, grpc } = probe
  const settings = [
    `delay=${probe.initialDelaySeconds ?? 0}s timeout=${probe.timeoutSeconds ?? 0}s`,
    `period=${probe.periodSeconds ?? 0}s #success=${probe.successThreshold ?? 0}`,
    `#failure=${probe.failureThreshold ?? 0}`,
  ].join(' ')
  if (exec) return `exec [${(exec.command ?? []).join(' ')}] ${settings}`
  if (httpGet) {
    const { scheme = 'HTTP', host = '', port, path = '' } = httpGet
    return `http-get ${scheme.toLowerCase()}://${host}:${port}${path} ${settings}`
  }
  if (tcpSocket) return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port} ${settings}`
  if (grpc) return `grpc <pod>:${grpc.port} ${grpc.service ?? ''} ${settings}`
  return `unknown ${settings}`
}

function addVariables(to: Description, container: Container, pod: Pod | undefined): void {
  const { env = [], envFrom = [] } = container
  if (envFrom.length > 0) to.line(2, 'Environment Variables from:')
  for (const { configMapRef, secretRef, prefix } of envFrom) {
    const ref = configMapRef ?? secretRef
    const kind = configMapRef ? 'ConfigMap' : secretRef ? 'Secret' : ''
    const source = prefix ? `${kind} with prefix '${prefix}'` : kind
    to.line(3, ref?.name ?? '', source, `Optional: ${ref?.optional === true}`)
  }
  if (env.length === 0) to.line(2, 'Environment:', '<none>')
  else to.line(2, 'Environment:')
  for (const variable of env) addVariable(to, variable, container, pod)
}

function addVariable(to: Description, variable: EnvVar, container: Container, pod?: Pod): void {
  const { name, value = '', valueFrom } = variable
  if (!valueFrom) {
    const [first, ...more] = value.split('\n')
    to.line(3, `${name}:`, first)
    for (const line of more) to.line(3, '', line)
    return
  }
  const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom
  if (fieldRef) {
    const { apiVersion = 'v1', fieldPath } = fieldRef
    const resolved = pod ? fieldValue(pod, fieldPath) : ''
    to.line(3, `${name}:`, `${resolved} (${apiVersion}:${fieldPath})`)
  } else if (resourceFieldRef) {
    const resolved = resourceValue(container, resourceFieldRef)
    to.line(3, `${name}:`, `${resolved} (${resourceFieldRef.resource})`)
  } else if (secretKeyRef) {
    const { key, name: secret, optional } = secretKeyRef
    const text = `<set to the key '${key}' in secret '${secret}'>`
    to.line(3, `${name}:`, text, `Optional: ${optional === true}`)
  } else if (configMapKeyRef) {
    const { key, name: map, optional } = configMapKeyRef
    const text = `<set to the key '${key}' of config map '${map}'>`
    to.line(3, `${name}:`, text, `Optional: ${optional === true}`)
  }
}

function addMounts(to: Description, { volumeMounts = [], volumeDevices = [] }: Container): void {
  if (volumeMounts.length === 0) to.line(2, 'Mounts:', '<none>')
  else to.line(2, 'Mounts:')
  for (const mount of volumeMounts.toSorted((a, b) => compareText(a.mountPath, b.mountPath))) {
    const { mountPath, name, readOnly, subPath } = mount
    const mountOptions = `${readOnly ? 'ro' : 'rw'}${subPath ? `,path=${goQuote(subPath)}` : ''}`
    to.line(3, `${mountPath} from ${name} (${mountOptions})`)
  }
  if (volumeDevices.length > 0) to.line(2, 'Devices:')
  for (const { devicePath, name } of volumeDevices) to.line(3, `${devicePath} from ${name}`)
}
