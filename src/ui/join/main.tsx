// The light page of a class: joining, voting and breaking, without the engine or the editor.
import '../base/theme/theme.css'
import './class.css'
import { createRoot } from 'react-dom/client'
import { create } from 'zustand'
import { normalizeCode } from '#teaching/live-class/code'
import type { StudentMembership } from '#teaching/live-class/membership'
import type { StudentClient } from '#teaching/live-class/student-client'
import {
  findMembership,
  membershipFor,
  scopeOf,
  writeMembership,
} from '../base/modes/class-members'
import { studentScope } from '../base/modes/class-mode'
import { navigateAs, setTabStudent, takeTabStudent } from '../base/modes/tab-student'
import { writeSetting } from '../base/saved-data'
import { supportTranslation } from '../base/translation/detect-translator'
import { type JoinEntry, JoinForm } from './join-form'
import { connectStudent } from './memberships'
import { KnownStudents, ProgressPicker } from './returning'
import { Seat } from './seat'

/** A window of this size goes on to the playground after Join. */
const LAPTOP_QUERY = '(min-width: 900px) and (min-height: 500px)'

interface JoinState {
  readonly entry: JoinEntry
  readonly isCodeWrong?: boolean
  /** Undefined while the form is shown. */
  readonly joined?: { readonly client: StudentClient; leave(): void }
}

// A playground that has to ask for its student passes on its query and its fragment.
const linkedCode = studentScope ? (findMembership()?.code ?? '') : normalizeCode(location.hash)
const playgroundFragment = studentScope ? location.hash : ''
const useJoinState = create<JoinState>(() => ({ entry: { name: '', code: linkedCode } }))

function connect(
  membership: StudentMembership,
  leadsToPlayground = matchMedia(LAPTOP_QUERY).matches,
): void {
  const { name, code } = membership
  const scope = scopeOf(membership)
  // The playground reads the membership from storage, which the browser may block.
  const isStored = writeMembership(membership) && writeSetting('student', scope)
  const goOn = () => leadsToPlayground && isStored && navigateAs(scope, './', playgroundFragment)
  setTabStudent(scope)
  history.replaceState(history.state, '', `${location.pathname}#${code}`)
  const left = new AbortController()
  const client = connectStudent(membership, left.signal)
  const leave = (isCodeWrong = false) => {
    left.abort()
    writeSetting('student', '')
    useJoinState.setState({ entry: { name: isCodeWrong ? name : '', code }, isCodeWrong }, true)
  }
  client.store.subscribe(({ status, membership: { seat } }, before) => {
    if (status === 'credentials' && !seat) leave(true)
    if (seat && !before.membership.seat) goOn()
  })
  useJoinState.setState({ joined: { client, leave: () => leave() } })
  if (membership.seat) goOn()
}

function JoinPage() {
  const { entry, isCodeWrong = false, joined } = useJoinState()
  return (
    <div className="h-full overflow-auto">
      <main className="join-page">
        <h1 className="flex items-center gap-2 text-lg font-semibold">
          <img src="./kubarium.svg" alt="" width={26} height={26} /> Kubarium class
        </h1>
        {joined ? (
          <Seat client={joined.client} onLeave={joined.leave} />
        ) : (
          <>
            <KnownStudents code={entry.code} onChoose={connect} />
            <JoinForm
              initial={entry}
              isCodeWrong={isCodeWrong}
              onJoin={(typed) => connect(membershipFor(typed))}
            />
            <ProgressPicker code={isCodeWrong ? '' : entry.code} onChoose={connect} />
          </>
        )}
      </main>
    </div>
  )
}

supportTranslation()
// Another class's link differs only in its fragment, so it doesn't load the page again.
addEventListener('hashchange', () => location.reload())
const stored = findMembership(takeTabStudent())
if (stored?.code === linkedCode) connect(stored, false)
createRoot(document.getElementById('root')!).render(<JoinPage />)
