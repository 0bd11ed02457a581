import { useState } from 'react'
import { useStore } from 'zustand'
import type { StudentClient } from '#teaching/live-class/student-client'
import { Button } from '../base/controls/button'
import { scopeOf } from '../base/modes/class-members'
import { navigateAs } from '../base/modes/tab-student'
import { Ballot } from './ballot'
import { ClassStatus } from './class-status'
import { HelpToggle } from './help-toggle'
import { type JoinEntry, JoinForm } from './join-form'

/** The light page after Join. */
export function Seat({ client, onLeave }: { readonly client: StudentClient; onLeave(): void }) {
  const { membership, board, status, alias } = useStore(client.store)
  const { name, seat } = membership
  const isIdle = status === 'connected' && !board.poll
  const [isRenaming, setIsRenaming] = useState(false)
  const rename = (entry: JoinEntry) => {
    client.update({ name: entry.name })
    setIsRenaming(false)
  }
  if (isRenaming) return <JoinForm initial={membership} renamed={membership} onJoin={rename} />
  return (
    <>
      <p role="status" data-testid="seat" data-status={status}>
        <bdi className="font-semibold wrap-anywhere">{name}</bdi>
        <span className="text-muted">
          {seat ? alias && ` · ${alias} on the projector` : ' · Joining…'}
        </span>
      </p>
      <ClassStatus client={client} />
      <Ballot client={client} />
      {isIdle && (
        <p className="class-note tone-green">You're in. Your teacher's questions appear here.</p>
      )}
      {seat && (
        <>
          <HelpToggle client={client} />
          <Button onClick={() => navigateAs(scopeOf(membership), './')}>Open the playground</Button>
          {board.destination && (
            <p className="-mt-2 text-center text-sm text-muted wrap-anywhere">
              It opens at {board.destination.title}.
            </p>
          )}
        </>
      )}
      <Button variant="quiet" className="text-muted" onClick={() => setIsRenaming(true)}>
        Correct my name
      </Button>
      <Button variant="quiet" className="text-muted" onClick={onLeave}>
        Leave the class
      </Button>
    </>
  )
}
