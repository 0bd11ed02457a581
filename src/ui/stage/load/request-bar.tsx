import './load.css'
import { keyOf } from '#engine/api/object'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { viewsOf } from '../../kinds/cluster/views'
import { type RequestShares, requestShares } from '../../kinds/load/request-shares'
import type { Resource } from '../../kinds/load/usage'
import { huesOf, podHue } from '../../kinds/workloads/hues'
import type { MachineFacts } from '../../marks/machine-hooks'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'

export type WorkerShares = { readonly [resource in Resource]: RequestShares }

/** Returns each pod's share of a worker's CPU and memory. `isFull` is false while the page hides explanations. */
export function useRequestShares({ machine: { id }, node }: MachineFacts): WorkerShares {
  const session = useSession()
  return useDerived(() => {
    const [{ podsByNode }, hues] = [viewsOf(session), huesOf(session)]
    return derive([podsByNode, hues, spoilersStore(session.page)], () => {
      const pods = (podsByNode.get().get(id) ?? [])
        .filter((pod) => !isPodTerminal(pod))
        .map((pod) => ({ pod, key: keyOf(pod), hue: podHue(hues.get().workloads, pod) }))
      const sharesOf = (resource: Resource) => {
        const shares = requestShares(node, pods, resource)
        return hidesExplanations(spoilersOf(session.page)) ? { ...shares, isFull: false } : shares
      }
      return { cpu: sharesOf('cpu'), memory: sharesOf('memory') }
    })
  }, [session, id, node])
}

/** A block for each pod's request, in its workload's color. */
export function RequestBar({ shares: { blocks, isFull } }: { readonly shares: RequestShares }) {
  return (
    <span className="request-bar" data-testid="request-bar" data-full={isFull}>
      {blocks.map(({ key, hue, share }) => (
        <span key={key} data-hue={hue} style={{ width: `${100 * share}%` }} />
      ))}
    </span>
  )
}
