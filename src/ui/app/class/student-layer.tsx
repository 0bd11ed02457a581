import '../../join/class.css'
import { useStore } from 'zustand'
import { aliasOf } from '../../../class/state'
import type { StudentClient } from '../../../class/student-client'
import { small } from '../../base/window-width'
import { Ballot } from '../../join/ballot'
import { useClassProblem } from '../../join/class-status'
import { HelpToggle } from '../../join/help-toggle'
import { Targets } from '../../join/targets'
import { usePage } from '../../session/owners/contexts'
import { Offer } from '../../session/view/offer'
import { copyNoticeStore, studentOf } from './student'

/** What the class shows above a student's playground. */
export default function StudentLayer() {
  const page = usePage()
  const client = studentOf(page)
  const isSmall = small.use()
  if (!client) return null
  return (
    <aside className="class-bars" aria-label="Class">
      {isSmall && (
        <p className="class-note bg-surface">
          Live class <HelpToggle client={client} />
        </p>
      )}
      <ClassOffers client={client} />
      <Ballot client={client} />
      <Targets client={client} />
    </aside>
  )
}

function ClassOffers({ client }: { readonly client: StudentClient }) {
  const page = usePage()
  const problem = useClassProblem(client)
  const isCopied = copyNoticeStore.use((state) => state.isShown)
  const { needsHelp, name, seat } = useStore(client.store, (view) => view.membership)
  return (
    <>
      {problem && <Offer id="class-status" rank="task" tone="warn" {...problem} />}
      {needsHelp && seat && (
        <Offer
          id="help-note"
          rank="guide"
          tone="plain"
          text="You asked for help."
          // The marks keep a name that is written from right to left in its place.
          detail={`Your teacher sees you as \u2068${name}\u2069, or ${aliasOf(seat.id)}.`}
        />
      )}
      {isCopied && (
        <Offer
          id="copy-notice"
          rank="task"
          tone="plain"
          text="Your teacher opened a copy of your cluster. Yours doesn't change."
          onClose={() => copyNoticeStore(page).setState({ isShown: false })}
        />
      )}
    </>
  )
}
