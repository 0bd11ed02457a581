// The light page of a class: joining, voting and breaking, without the engine or the editor.
import '../base/theme/theme.css'
import './class.css'
import { createRoot } from 'react-dom/client'
import { create } from 'zustand'
import { normalizeCode, randomCode } from '../../class/code'
import type { Membership } from '../../class/membership'
import type { StudentClient } from '../../class/student-client'
import { supportTranslation } from '../base/translation/detect-translator'
import { type Entry, JoinForm } from './join-form'
import { connectStudent, findMembership, playgroundUrl, writeMembership } from './memberships'
import { Seat } from './seat'

/** A window of this size goes on to the playground after Join. */
const LAPTOP_QUERY = '(min-width: 900px) and (min-height: 500px)'
const KEY_LENGTH = 26

interface JoinState {
  readonly entry: Entry
  readonly isCodeWrong?: boolean
  /** Undefined while the form is shown. */
  readonly joined?: { readonly client: StudentClient; leave(): void }
}

const linkedCode = normalizeCode(location.hash)
const useJoinState = create<JoinState>(() => ({ entry: { name: '', code: linkedCode } }))

const membershipFor = (code: string) => findMembership((stored) => stored.code === code)

function connect(membership: Membership, leadsToPlayground: boolean): void {
  const { name, code } = membership
  const left = new AbortController()
  const client = connectStudent(membership, left.signal)
  const leave = (isCodeWrong = false) => {
    left.abort()
    writeMembership(code, undefined)
    useJoinState.setState({ entry: { name: isCodeWrong ? name : '', code }, isCodeWrong }, true)
  }
  const unsubscribe = client.store.subscribe(({ status, membership: { seat } }) => {
    if (status === 'credentials' && !seat) leave(true)
    if (status !== 'connected' || !seat) return
    unsubscribe()
    // The playground reads the membership from storage, which the browser may block.
    if (leadsToPlayground && membershipFor(code)) location.assign(playgroundUrl(seat.classId))
  })
  useJoinState.setState({ joined: { client, leave: () => leave() } })
}

function join({ name, code }: Entry): void {
  const membership = { key: randomCode(KEY_LENGTH), ...membershipFor(code), code, name }
  writeMembership(code, membership)
  history.replaceState(history.state, '', `#${code}`)
  connect(membership, matchMedia(LAPTOP_QUERY).matches)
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
          <JoinForm initial={entry} isCodeWrong={isCodeWrong} onJoin={join} />
        )}
      </main>
    </div>
  )
}

supportTranslation()
// Another class's link differs only in its fragment, so it doesn't load the page again.
addEventListener('hashchange', () => location.reload())
const stored = membershipFor(linkedCode)
if (stored) connect(stored, false)
createRoot(document.getElementById('root')!).render(<JoinPage />)
