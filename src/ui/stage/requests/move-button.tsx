import type { TrafficState } from '#engine/lab/state'
import { openEntrances, startVisitors, targetOf } from '../../commands/visitors'
import { goneAddressesOf } from '../../kinds/traffic/gone-addresses'
import { addressText, visitSummary } from '../../kinds/traffic/visitors'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { isLessonRun } from '../../session/teaching/lesson-run'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'

/** Returns `Address gone` or `Port gone` if that makes visits fail. Not in a lesson, whose task may be to fix it. */
export function useGoneText(stream: TrafficState | undefined): string | undefined {
  const session = useSession()
  const gone = useValue(goneAddressesOf(session))[stream?.url ?? '']
  const isHidden = spoilersStore.use(hidesExplanations) || isLessonRun(session)
  if (!stream || isHidden || !gone) return undefined
  // A node's rules outlive their Service while kube-proxy is stopped.
  const isFailing = ['failing', 'rejected'].includes(visitSummary(stream).state)
  return isFailing ? `${gone.part} gone` : undefined
}

/** The button that sends the visitors to the new address of their Service or Ingress, or else to the app's main one. */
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
