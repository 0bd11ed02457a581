import { Info } from 'lucide-react'
import { useState } from 'react'
import { formatCount } from '../../base/words'
import { canEditCalls, openAddCall } from '../../commands/workloads/call-actions'
import { missingCall, unsimulatedCalls } from '../../kinds/graph/calls'
import { graphOf } from '../../kinds/graph/source'
import { downText } from '../../kinds/traffic/traffic'
import { enteredServices } from '../../kinds/traffic/visitors'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'

interface Props {
  readonly stream: string
  /** How many of the stream's visits have succeeded so far. */
  readonly answered: number
  readonly allSucceed: boolean
  /** False while the card is closed, and has only an icon for the note. */
  readonly isOpen: boolean
  /** The keys of the Services that are down. Undefined if there is none, or the page hides it. */
  readonly down: readonly string[] | undefined
}

/** The Visitors card's note on what the visits don't reveal: Services that are down, or else unsimulated calls. */
export default function VisitorsNote({ stream, answered, allSucceed, down, isOpen }: Props) {
  // The card mounts a new note for each outage. Only later visits show that the front page works.
  const [answeredBefore] = useState(answered)
  const session = useSession()
  const { hosts, call } = useDerived(() => {
    const { lab } = session
    const { observed } = graphOf(session)
    const entered = derive([lab], () =>
      enteredServices(lab.get(), stream).map((key) => `Service ${key}`),
    )
    return derive([observed, entered], () => ({
      hosts: unsimulatedCalls(observed.get(), entered.get()),
      call:
        down &&
        missingCall(
          observed.get(),
          entered.get(),
          down.map((key) => `Service ${key}`),
        ),
    }))
  }, [session, stream, down])
  if (down) {
    if (!isOpen) return null
    const works = allSucceed && answered > answeredBefore
    return (
      <span className="visitors-note" data-down title={down.join(', ')}>
        {`${works ? 'Front page works, ' : ''}${downText(down)} `}
        {works && call && canEditCalls(session) && (
          <button
            type="button"
            className="link"
            onClick={() => openAddCall(session.page, call.from, call.to)}
          >
            Add a call…
          </button>
        )}
      </span>
    )
  }
  if (hosts.length === 0) return null
  const title = `These hosts get no requests, and fail no visit: ${[...new Set(hosts)].join(', ')}`
  return (
    <span className="visitors-note" title={title} aria-description={title}>
      {!isOpen && <Info size={14} aria-hidden />}
      <span className={isOpen ? undefined : 'sr-only'}>
        {formatCount(hosts.length, 'call')} not simulated
      </span>
    </span>
  )
}
