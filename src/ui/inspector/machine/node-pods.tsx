import { PODS } from '#engine/api/resources'
import { viewsOf } from '../../kinds/cluster/views'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { Hint, Section } from '../parts'
import { ObjectList } from '../relations'

/** Lists the pods that are bound to a Node. */
export function NodePods({ id }: { readonly id: string }) {
  const views = viewsOf(useSession())
  const pods = useDerived(
    () => derive([views.podsByNode], () => views.podsByNode.get().get(id) ?? []),
    [views, id],
  )
  const blindSpot = useBlindSpot(PODS)
  return (
    <Section title={blindSpot ? 'Visible pods' : `Pods (${pods.length})`}>
      {(blindSpot || pods.length === 0) && <Hint>{blindSpot ?? 'No pods'}</Hint>}
      <ObjectList objects={pods} what="pods" />
    </Section>
  )
}
