import { useMemo, useSyncExternalStore } from 'react'
import type { Pod } from '../../../api/generated/core-v1'
import { shownPodView } from '../../kinds/cluster/symptoms'
import { viewsOf } from '../../kinds/cluster/views'
import { offMachinesOf, offView } from '../../kinds/pod/off'
import type { PodView } from '../../kinds/pod/state'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived, useObject } from '../../session/sources/hooks'
import { spoilersStore } from '../../session/teaching/spoilers'

/**
 * Returns a pod and its display state, and re-renders only when the pod or its node's readiness
 * or power changes. Undefined if the pod doesn't exist.
 */
export function usePodView(key: string): { readonly pod: Pod; readonly view: PodView } | undefined {
  const session = useSession()
  const { cluster } = session
  const views = viewsOf(session)
  const pod = useObject(cluster.pods, key)
  const node = pod?.spec?.nodeName
  const nodeReady = useDerived(
    () =>
      derive([views.nodeReady], () => {
        const readyByNode = views.nodeReady.get()
        const loaded = Object.keys(readyByNode).length > 0
        return node && !loaded ? 'True' : readyByNode[node ?? '']
      }),
    [views, node],
  )
  const off = offMachinesOf(session)
  const isOff = useSyncExternalStore(off.subscribe, () => off.get().includes(node ?? ''))
  const spoilers = spoilersStore.use()
  return useMemo(() => {
    if (!pod) return undefined
    const view = shownPodView(spoilers, pod, { nodeReady })
    return { pod, view: isOff ? offView(view) : view }
  }, [pod, nodeReady, isOff, spoilers])
}
