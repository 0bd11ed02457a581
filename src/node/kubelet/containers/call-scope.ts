// Gives a stand-in the objects in which it finds its calls. The real kubelet has no counterpart.
import type { ConfigMap, Container, Pod, Secret } from '../../../api/generated/core-v1'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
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
  { options, configs, serviceEnvironments }: PodContext,
  { pod, container, fetched: { configMaps, secrets } }: StartingContainer,
): (() => CallScope) | undefined {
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
  return () => ({ caller, services: () => serviceEnvironments.list() })
}
