import '../../join/class.css'
import { useStore } from 'zustand'
import { aliasOf } from '../../../class/state'
import type { StudentClient } from '../../../class/student-client'
import { Button } from '../../base/button'
import { small } from '../../base/window-width'
import { Ballot } from '../../join/ballot'
import { ClassStatus } from '../../join/class-status'
import { HelpToggle } from '../../join/help-toggle'
import { Targets } from '../../join/targets'
import { usePage } from '../../session/owners/contexts'
import { copyNoticeStore, studentOf } from './student'

/** What the class shows above a student's playground. */
export default function StudentLayer() {
  const page = usePage()
  const client = studentOf(page)
  const isCopied = copyNoticeStore.use((state) => state.isShown)
  const isSmall = small.use()
  if (!client) return null
  return (
    <aside className="class-bars" aria-label="Class">
      {isSmall && (
        <p className="class-note bg-surface">
          Live class <HelpToggle client={client} />
        </p>
      )}
      <ClassStatus client={client} />
      <HelpNote client={client} />
      {isCopied && (
        <p role="status" className="class-note tone-blue" data-testid="copy-notice">
          Your teacher opened a copy of your cluster. Yours doesn't change.
          <Button onClick={() => copyNoticeStore(page).setState({ isShown: false })}>Hide</Button>
        </p>
      )}
      <Ballot client={client} />
      <Targets client={client} />
    </aside>
  )
}

function HelpNote({ client }: { readonly client: StudentClient }) {
  const { needsHelp, name, seat } = useStore(client.store, (view) => view.membership)
  if (!needsHelp || !seat) return null
  return (
    <p role="status" className="class-note tone-blue">
      <span>
        You asked for help. Your teacher sees you as <bdi>{name}</bdi>, or {aliasOf(seat.id)}.
      </span>
    </p>
  )
}
