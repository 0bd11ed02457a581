// Gives a stand-in the objects in which it finds its calls. The real kubelet has no counterpart.

import type { ConfigMap, Container, Pod, Secret } from '../../../api/generated/core-v1'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
import { behaviorAnnotation, type ParsedBehavior, parseBehavior } from '../../../lab/calls/behavior'
import type { Caller, CallScope } from '../../../lab/calls/call'
import type { PodContext } from '../pod-context'

/** The objects that a container's variables came from, by name. */
export interface FetchedConfigs {
  configMaps: Map<string, ConfigMap>
  secrets: Map<string, Secret>
}

interface StartingContainer {
  readonly pod: Pod
  readonly container: Container
  readonly fetched: FetchedConfigs
}

/**
 * Undefined unless the container is a stand-in, and one of the pod's main containers. Like most
 * programs, a stand-in reads its configuration only when it starts.
 */
export function callScopeOf(
  context: PodContext,
  { pod, container, fetched: { configMaps, secrets } }: StartingContainer,
): (() => CallScope) | undefined {
  const { options, configs, serviceEnvironments } = context
  const { metadata, spec } = pod
  const isMain = spec.containers.some(({ name }) => name === container.name)
  if (!isMain || !options.isStandIn?.(pod, container)) return undefined
  const { namespace = 'default' } = metadata
  for (const volume of spec.volumes ?? []) {
    const own = { configMap: volume.configMap, secret: { name: volume.secret?.secretName } }
    for (const { configMap, secret } of volume.projected?.sources ?? [own]) {
      const map = configs.peek<ConfigMap>({
        ref: CONFIGMAPS,
        namespace,
        name: configMap?.name ?? '',
      })
      const data = configs.peek<Secret>({ ref: SECRETS, namespace, name: secret?.name ?? '' })
      if (map) configMaps.set(map.metadata.name, map)
      if (data) secrets.set(data.metadata.name, data)
    }
  }
  const caller: Caller = {
    namespace,
    metadata,
    spec,
    container,
    configMap: (name) => configMaps.get(name),
    secret: (name) => secrets.get(name),
  }
  const behavior = behaviorOf(context, pod, container)?.behavior
  return () => ({ caller, behavior, services: () => serviceEnvironments.list() })
}

/** Undefined unless the pod has the annotation, and it applies to this container. */
function behaviorOf(
  context: PodContext,
  pod: Pod,
  { name }: Container,
): ParsedBehavior | undefined {
  const text = pod.metadata.annotations?.[behaviorAnnotation]
  if (text === undefined || statedContainer(context, pod)?.name !== name) return undefined
  return parseBehavior(text)
}

/** Returns the first stand-in that has a port, or else the first. The others are its sidecars. */
function statedContainer({ options }: PodContext, pod: Pod): Container | undefined {
  const standIns = pod.spec.containers.filter((each) => options.isStandIn?.(pod, each))
  return standIns.find(({ ports = [] }) => ports.length > 0) ?? standIns[0]
}

/** Returns the warnings on a pod's behavior annotation. */
export function behaviorWarnings(context: PodContext, pod: Pod): readonly string[] {
  const text = pod.metadata.annotations?.[behaviorAnnotation]
  if (text === undefined) return []
  const cause = context.options.isStandIn
    ? "the programs of this pod's images are simulated"
    : 'this cluster has no calls'
  if (!statedContainer(context, pod))
    return [`${behaviorAnnotation} has no effect, because ${cause}.`]
  return parseBehavior(text).errors.map((error) => `${behaviorAnnotation}: ${error}`)
}
