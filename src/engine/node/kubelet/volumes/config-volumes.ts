// Finds the sources of a pod's variables, and of its config volumes: configMap, secret, downwardAPI
// and projected.
import type { DownwardAPIVolumeFile, Pod } from '../../../api/generated/core-v1'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
import type { ConfigSource } from '../config-watch'
import { configRefs } from '../containers/container-config'
import { allContainersOf } from './managed-volumes'

/**
 * The ConfigMap with the cluster's CA certificate, which nearly every pod mounts. The kubelet has
 * the certificate in its options, so it doesn't watch this ConfigMap.
 */
export const rootCaConfigMap = 'kube-root-ca.crt'

/**
 * Returns the ConfigMaps and Secrets that the pod mounts and that the kubelet must watch for
 * changes.
 */
export function configSources({ metadata, spec }: Pod): readonly ConfigSource[] {
  const { namespace = 'default' } = metadata
  const sources: ConfigSource[] = []
  const add = (ref: ConfigSource['ref'], name: string | undefined) => {
    if (name === undefined || (ref === CONFIGMAPS && name === rootCaConfigMap)) return
    sources.push({ ref, namespace, name })
  }
  for (const { configMap, secret, projected } of spec?.volumes ?? []) {
    add(CONFIGMAPS, configMap?.name)
    add(SECRETS, secret?.secretName)
    for (const source of projected?.sources ?? []) {
      add(CONFIGMAPS, source.configMap?.name)
      add(SECRETS, source.secret?.name)
    }
  }
  return sources
}

/** Returns the ConfigMaps and Secrets that are read only when one of the pod's containers starts. */
export function startSources(pod: Pod): readonly ConfigSource[] {
  const { namespace = 'default' } = pod.metadata
  const sources: ConfigSource[] = []
  for (const container of allContainersOf(pod)) {
    if (!container.env && !container.envFrom) continue
    const { configMaps, secrets } = configRefs(container)
    for (const name of configMaps) sources.push({ ref: CONFIGMAPS, namespace, name })
    for (const name of secrets) sources.push({ ref: SECRETS, namespace, name })
  }
  for (const { name } of pod.spec.imagePullSecrets ?? [])
    if (name) sources.push({ ref: SECRETS, namespace, name })
  return sources
}

/** Returns the files of a pod's downwardAPI volumes, including projected ones. */
export function downwardItems({ spec }: Pod): readonly DownwardAPIVolumeFile[] {
  return (spec?.volumes ?? []).flatMap(({ downwardAPI, projected }) => {
    const sources = projected?.sources?.map((source) => source.downwardAPI) ?? []
    return [downwardAPI, ...sources].flatMap((source) => source?.items ?? [])
  })
}
