import type { Pod } from '#engine/api/generated/core-v1'
import { fieldOf } from '#engine/std/plain-object'
import type { FieldEffect, WorkloadUpdate } from './workload-effects'

/** What a changed key of a ConfigMap or Secret does to running pods. Undefined if none uses it. */
export function configEffect(
  { cluster, live }: WorkloadUpdate,
  key: string,
): FieldEffect | undefined {
  const { name = '', namespace } = live.metadata
  const type = live.kind === 'Secret' ? 'secret' : 'configMap'
  const uses = cluster.pods
    .all()
    .filter((pod) => pod.metadata.namespace === namespace && pod.status?.phase === 'Running')
    .flatMap((pod) => usesOf(pod, { type, name, key }))
  const copied = 'Variables and subPath mounts are set when a container starts.'
  const synced = 'The kubelet updates mounted files after a delay. The app must read them again.'
  if (uses.length === 0) return undefined
  if (!uses.includes('copied')) return { text: 'files update without a restart', detail: synced }
  if (uses.includes('synced'))
    return { text: 'only partly updates until pods restart', detail: `${synced} ${copied}` }
  const isNew = ['data', 'binaryData'].every(
    (map) => fieldOf(fieldOf(live, map), key) === undefined,
  )
  const text = isNew
    ? 'pods get it when they restart'
    : 'pods keep the old value until they restart'
  return { text, detail: copied }
}

function usesOf(
  { spec }: Pod,
  { type, name, key }: { type: 'secret' | 'configMap'; name: string; key: string },
) {
  const uses: ('copied' | 'synced')[] = []
  for (const { env = [], envFrom = [], volumeMounts = [] } of spec.containers) {
    const refs = env.map(({ valueFrom }) => valueFrom?.[`${type}KeyRef`])
    if (refs.some((ref) => ref?.name === name && ref.key === key)) uses.push('copied')
    if (envFrom.some((source) => source[`${type}Ref`]?.name === name)) uses.push('copied')
    for (const mount of volumeMounts) {
      const volume = spec.volumes?.find((other) => other.name === mount.name)
      for (const parent of volume?.projected?.sources ?? [volume]) {
        const source = parent?.[type]
        if ((fieldOf(source, 'secretName') ?? fieldOf(source, 'name')) !== name) continue
        const file = source?.items ? source.items.find((item) => item.key === key)?.path : key
        if (file && mount.subPath === file) uses.push('copied')
        else if (file && !mount.subPath && !mount.subPathExpr) uses.push('synced')
      }
    }
  }
  return uses
}
