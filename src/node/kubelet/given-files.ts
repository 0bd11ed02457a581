import type { Pod } from '../../api/generated/core-v1'
import { CONFIGMAPS, SECRETS } from '../../api/resources'
import type { ConfigSource } from './config-watch'

/** Every namespace has this ConfigMap, and every pod a mount of it: kubelets know what it says. */
export const rootCa = 'kube-root-ca.crt'

/** The ConfigMaps and Secrets whose files a pod has, as far as they may change under it. */
export function configSources({ metadata, spec }: Pod): readonly ConfigSource[] {
  const { namespace = 'default' } = metadata
  const sources: ConfigSource[] = []
  const add = (ref: ConfigSource['ref'], name: string | undefined) => {
    if (name === undefined || name === rootCa) return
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

/** Whether a volume has files with what may change of the pod itself. */
export function tellsOfPod({ spec }: Pod): boolean {
  return (spec?.volumes ?? []).some(({ downwardAPI, projected }) => {
    const sources = projected?.sources?.map((source) => source.downwardAPI) ?? []
    const items = [downwardAPI, ...sources].flatMap((source) => source?.items ?? [])
    return items.some(({ fieldRef }) => /^metadata\.(labels|annot)/.test(fieldRef?.fieldPath ?? ''))
  })
}
