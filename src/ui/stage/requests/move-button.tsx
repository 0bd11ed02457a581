import type { TrafficState } from '#engine/lab/state'
import { openEntrances, startVisitors, targetOf } from '../../commands/visitors'
import { goneAddressesOf } from '../../kinds/traffic/gone-addresses'
import { addressText, visitSummary } from '../../kinds/traffic/visitors'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { isLessonRun } from '../../session/teaching/lesson-run'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'

/** Says what is gone where visits fail. Undefined if nothing is, and in a lesson, whose goal may be to restore it. */
export function useGoneText(stream: TrafficState | undefined): string | undefined {
  const session = useSession()
  const gone = useValue(goneAddressesOf(session))[stream?.url ?? '']
  const isHidden = spoilersStore.use(hidesExplanations) || isLessonRun(session)
  if (!stream || isHidden || !gone) return undefined
  // A node's rules outlive their Service while kube-proxy is stopped.
  const isFailing = ['failing', 'rejected'].includes(visitSummary(stream).state)
  return isFailing ? `${gone.part} gone` : undefined
}

/** Offers the new address of the visitors' entrance, or else that of the app's main entrance. */
export function MoveButton({ stream: { name, url } }: { readonly stream: TrafficState }) {
  const session = useSession()
  const owner = useValue(goneAddressesOf(session))[url]?.owner
  const entrances = openEntrances(session)
  const entrance = entrances.find(({ id }) => id === owner) ?? entrances[0]
  if (!entrance) return null
  const target = targetOf(session, entrance)
  return (
    <button
      type="button"
      className="btn visitors-move"
      title={`Send the visitors to ${entrance.id} at ${target.url}`}
      onClick={() => void startVisitors(session, { name, ...target })}
    >
      Move to{' '}
      <span className="truncate" dir="rtl">
        <bdi>{addressText(target.url).replace(/\/$/, '')}</bdi>
      </span>
    </button>
  )
}
