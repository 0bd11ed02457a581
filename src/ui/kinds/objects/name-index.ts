import { controllerOf, type KubeObject } from '#engine/api/object'
import {
  indexNames,
  type NameIndex,
  neededNamespace,
} from '#engine/lab/explanations/distinct-names'
import { useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'

/** It has only the names that two namespaces share, so it changes rarely. */
const nameIndexOf = perSession(({ cluster }) => {
  const { deployments, statefulSets, daemonSets, jobs, cronJobs, services, ingresses } = cluster
  const tables = [deployments, statefulSets, daemonSets, jobs, cronJobs, services, ingresses]
  const twins = derive([...tables, cluster.pods], () => {
    const bare = cluster.pods.all().filter((pod) => !controllerOf(pod))
    const all = [...tables.flatMap((table): readonly KubeObject[] => table.all()), ...bare]
    const names = all.map(({ metadata: { name, namespace } }) => ({ name, namespace }))
    const index = indexNames(names)
    return names.filter((one) => neededNamespace(one, index))
  })
  return deriveAsIs([twins], () => indexNames(twins.get()))
})

export const useNameIndex = (): NameIndex => useValue(nameIndexOf(useSession()))

/**
 * Returns `dev/` if one of a card's names needs it, or else ''. It comes first, because a card cuts the end.
 * A card has no room for `default/`, and needs none once its twin has a prefix.
 */
export function useNamespacePrefix(
  namespace: string | undefined,
  ...names: readonly string[]
): string {
  const index = useNameIndex()
  const isNeeded = names.some((name) => neededNamespace({ name, namespace }, index))
  return isNeeded && namespace !== 'default' ? `${namespace}/` : ''
}
