import type {
  ConfigMap,
  Container,
  EnvVar,
  FileKeySelector,
  Pod,
  Secret,
} from '../../../api/generated/core-v1'
import { addFields } from '../../../api/kinds/copy-on-write'
import { decodeBase64 } from '../../../std/base64'
import { textOf } from '../../../std/bytes'
import type { ContainerConfig } from '../../runtime/cri'
import { ephemeralContainersOf, initContainersOf, isSidecar, restartPolicyOf } from '../pod-view'
import { type DownwardContext, podField, resourceFieldValue } from './downward-api'
import { limitsOf } from './pod-resources'
import { effectiveSecurityContext } from './security-context'
import type { EnvVariables } from './service-environment'

/**
 * The ConfigMaps and Secrets that a container's environment refers to, by name. Objects that were
 * not found have no entry.
 */
export interface ConfigSources {
  readonly configMaps: ReadonlyMap<string, ConfigMap>
  readonly secrets: ReadonlyMap<string, Secret>
}

/** The values that a container's environment needs from outside the pod spec. */
export interface EnvironmentContext extends DownwardContext {
  readonly podIps: readonly string[]
  /** The Service environment variables. The container's own variables override them. */
  readonly services: EnvVariables
  readonly readEnvFile: (ref: FileKeySelector) => VariableValue
}

/** A variable's value, or why it has none. Undefined if an optional source is missing. */
export type VariableValue = string | undefined | { readonly error: string }

export type EnvResult =
  { readonly ok: true; readonly env: EnvVariables } | { readonly ok: false; readonly error: string }

/**
 * The container annotation that holds the pod's termination grace period in seconds, for a kubelet
 * that no longer has the pod's spec.
 */
export const graceAnnotation = 'io.kubernetes.pod.terminationGracePeriod'

/** Returns the names of the ConfigMaps and Secrets that the container's environment refers to. */
export function configRefs(container: Container): { configMaps: string[]; secrets: string[] } {
  const configMaps = new Set<string>()
  const secrets = new Set<string>()
  for (const { configMapRef, secretRef } of container.envFrom ?? []) {
    if (configMapRef?.name) configMaps.add(configMapRef.name)
    if (secretRef?.name) secrets.add(secretRef.name)
  }
  for (const { valueFrom } of container.env ?? []) {
    if (valueFrom?.configMapKeyRef?.name) configMaps.add(valueFrom.configMapKeyRef.name)
    if (valueFrom?.secretKeyRef?.name) secrets.add(valueFrom.secretKeyRef.name)
  }
  return { configMaps: [...configMaps], secrets: [...secrets] }
}

/**
 * Returns a container's environment, or the message of a CreateContainerConfigError. The kubelet's
 * `makeEnvironmentVariables`.
 */
export function containerEnv(
  pod: Pod,
  container: Container,
  sources: ConfigSources,
  context: EnvironmentContext,
): EnvResult {
  const env: { [name: string]: string } = Object.create(null)
  for (const { configMapRef, secretRef, prefix = '' } of container.envFrom ?? []) {
    const ref = configMapRef ?? secretRef
    const found = configMapRef
      ? sources.configMaps.get(configMapRef.name ?? '')?.data
      : decodeSecretData(sources.secrets.get(secretRef?.name ?? ''))
    const kind = configMapRef ? 'configmap' : 'secret'
    const missing = configMapRef
      ? !sources.configMaps.has(configMapRef.name ?? '')
      : !sources.secrets.has(secretRef?.name ?? '')
    if (missing && !ref?.optional) return { ok: false, error: `${kind} "${ref?.name}" not found` }
    for (const [key, value] of Object.entries(found ?? {})) env[prefix + key] = value
  }
  for (const variable of container.env ?? []) {
    const value = variableValue({ pod, container, sources, context }, variable, env)
    if (typeof value === 'object') return { ok: false, error: value.error }
    if (value !== undefined) env[variable.name] = value
  }
  return { ok: true, env: { ...context.services, ...env } }
}

interface Scope {
  readonly pod: Pod
  readonly container: Container
  readonly sources: ConfigSources
  readonly context: EnvironmentContext
}

function variableValue(
  { pod, container, sources, context }: Scope,
  variable: EnvVar,
  env: EnvVariables,
): VariableValue {
  const { valueFrom } = variable
  if (!valueFrom) return expandEnvReferences(variable.value ?? '', env, context.services)
  const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef } = valueFrom
  if (fileKeyRef) return context.readEnvFile(fileKeyRef)
  if (fieldRef) return podField(pod, fieldRef.fieldPath, context)
  if (resourceFieldRef) {
    const amount = resourceFieldValue(pod, container, resourceFieldRef, context)
    return amount ?? { error: `container ${resourceFieldRef.containerName} not found` }
  }
  const ref = configMapKeyRef ?? secretKeyRef
  if (!ref) return undefined
  const name = ref.name ?? ''
  const kind = configMapKeyRef ? 'configmap' : 'secret'
  const exists = configMapKeyRef ? sources.configMaps.has(name) : sources.secrets.has(name)
  const data = configMapKeyRef
    ? sources.configMaps.get(name)?.data
    : decodeSecretData(sources.secrets.get(name))
  if (!exists) return ref.optional ? undefined : { error: `${kind} "${name}" not found` }
  const value = data && Object.hasOwn(data, ref.key) ? data[ref.key] : undefined
  if (value !== undefined || ref.optional) return value
  const title = configMapKeyRef ? 'ConfigMap' : 'Secret'
  return { error: `couldn't find key ${ref.key} in ${title} ${pod.metadata.namespace}/${name}` }
}

/**
 * Replaces each `$(NAME)` with its value in the first environment that defines it. `$$(NAME)` is an
 * escape, and undefined names are left as they are.
 */
export function expandEnvReferences(
  text: string,
  ...environments: readonly EnvVariables[]
): string {
  if (!text.includes('$')) return text
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (match, name: string | undefined) => {
    if (name === undefined) return '$'
    return environments.find((env) => Object.hasOwn(env, name))?.[name] ?? match
  })
}

/** Returns the CRI config of a container. The kubelet's `generateContainerConfig`. */
export function containerConfig(
  pod: Pod,
  container: Container,
  attempt: number,
  env: EnvVariables,
  {
    hosts,
    mounts,
    target,
    oomScoreAdj,
    servicePorts,
    callScope,
  }: Pick<
    ContainerConfig,
    'hosts' | 'mounts' | 'target' | 'oomScoreAdj' | 'servicePorts' | 'callScope'
  >,
): ContainerConfig {
  const { command, args } = container
  const expandAll = (args: readonly string[]) => args.map((arg) => expandEnvReferences(arg, env))
  // Every container retains its config, so the common fields go into one object literal and rare
  // fields are added only when they are set.
  const common: ContainerConfig = {
    name: container.name,
    image: container.image ?? '',
    attempt,
    command: command?.length ? expandAll(command) : undefined,
    args: args?.length ? expandAll(args) : undefined,
    env,
    ports: portsOf(container),
    hosts,
    mounts,
    oomScoreAdj,
    isTask: isTask(pod, container),
    isBatch: isBatch(pod, container),
    terminationLog: container.terminationMessagePath,
    annotations: graceAnnotations(pod.spec.terminationGracePeriodSeconds ?? defaultGraceSeconds),
  }
  const extra = {
    ...rareFieldsOf(pod, container),
    ...effectiveSecurityContext(pod, container),
    ...(target && { target }),
    ...(callScope && { callScope }),
    ...(servicePorts?.length ? { servicePorts } : {}),
  }
  for (const _ in extra) return addFields(common, extra)
  return common
}

/**
 * Returns the config fields that few containers set: resources, stdin, tty, working directory and
 * stop signal. Undefined if none is set.
 */
function rareFieldsOf(pod: Pod, container: Container): Partial<ContainerConfig> | undefined {
  const { stdin, stdinOnce, tty, workingDir, lifecycle, resources } = container
  const stopSignal = lifecycle?.stopSignal
  const hasResources = resources?.limits ?? resources?.requests ?? pod.spec.resources
  if (!hasResources && !stdin && !tty && !workingDir && !stopSignal) return undefined
  return {
    ...(hasResources ? limitsOf(pod, container) : {}),
    ...(stdin || tty ? { stdin, stdinOnce, tty } : {}),
    ...(workingDir ? { workingDir } : {}),
    ...(stopSignal ? { stopSignal } : {}),
  }
}

const defaultGraceSeconds = 30
const defaultAnnotations = { [graceAnnotation]: String(defaultGraceSeconds) }

function graceAnnotations(seconds: number): ContainerConfig['annotations'] {
  return seconds === defaultGraceSeconds
    ? defaultAnnotations
    : { [graceAnnotation]: String(seconds) }
}

/**
 * Whether the container is expected to exit: a regular init container, an ephemeral container, or
 * one whose restart policy is not Always.
 */
function isTask(pod: Pod, container: Container): boolean {
  if (initContainersOf(pod).includes(container)) return !isSidecar(container)
  if (ephemeralContainersOf(pod).includes(container)) return true
  return (container.restartPolicy ?? restartPolicyOf(pod)) !== 'Always'
}

/** Whether a pod or a Job waits for the container to exit. A bare pod's task may be a server. */
function isBatch(pod: Pod, container: Container): boolean {
  if (initContainersOf(pod).includes(container)) return !isSidecar(container)
  return pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Job') ?? false
}

const noPorts: ContainerConfig['ports'] = []

/**
 * Returns the container's declared ports and the ports of its probes, on which its program is
 * assumed to listen too.
 */
function portsOf({
  ports: declared,
  startupProbe,
  livenessProbe,
  readinessProbe,
}: Container): ContainerConfig['ports'] {
  if (!declared && !startupProbe && !livenessProbe && !readinessProbe) return noPorts
  const ports = (declared ?? []).map(({ containerPort, protocol }) => ({ containerPort, protocol }))
  for (const probe of [startupProbe, livenessProbe, readinessProbe]) {
    const port = probe?.httpGet?.port ?? probe?.tcpSocket?.port ?? probe?.grpc?.port
    if (typeof port !== 'number' || ports.some((p) => p.containerPort === port)) continue
    ports.push({ containerPort: port, protocol: 'TCP' })
  }
  return ports
}

function decodeSecretData(
  secret: Secret | undefined,
): { readonly [key: string]: string } | undefined {
  if (!secret) return undefined
  const values: { [key: string]: string } = Object.create(null)
  for (const [key, value] of Object.entries(secret.data ?? {}))
    values[key] = textOf(decodeBase64(value))
  return values
}
