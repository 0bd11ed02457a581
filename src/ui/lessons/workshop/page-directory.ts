// Keeps the terminal in the directory of the open page.
import { shellKeyboardsStore } from '../../commands/shell/shell-keyboard'
import { shellStore } from '../../commands/shell/shell-state'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { updateWorkshopProgress, workshopProgressOf } from '../../session/teaching/open-workshop'

interface PageDirectory {
  /** From the home directory. */
  readonly path: string
  readonly command: string
  /** If the page has a `cd` of its own, only its first shell starts at `path`, and the others resume. */
  readonly hasOwnCd: boolean
}

/** `pendingTabs` are the shells that were open before the page, and haven't got its `cd` yet. */
const stateOf = perSession<{ target?: PageDirectory; pendingTabs: Set<number> }>((session) => {
  shellStore(session).subscribe(() => follow(session))
  shellKeyboardsStore(session).subscribe(() => follow(session))
  return { pendingTabs: new Set() }
})

export function changeDirectory(session: Session, target: PageDirectory): void {
  const tabs = Object.keys(shellKeyboardsStore(session).getState()).map(Number)
  Object.assign(stateOf(session), { target, pendingTabs: new Set(tabs) })
  updateWorkshopProgress(session.page.run, { startDirectory: target.path })
  follow(session)
}

/** Moves the current shell as soon as that disturbs no line and no program. */
function follow(session: Session): void {
  const { current } = shellStore(session).getState()
  const keyboard = shellKeyboardsStore(session).getState()[current]
  if (!keyboard) return
  keyboard.onDrawn = () => follow(session)
  if (keyboard.isAtEmptyPrompt) enterDirectory(session, current)
}

/** Types the `cd` into a shell at its prompt, unless it has been in the page's directory. */
export function enterDirectory(session: Session, tab: number): void {
  const { target, pendingTabs } = stateOf(session)
  const keyboard = shellKeyboardsStore(session).getState()[tab]
  if (!target || !keyboard?.isIdle || keyboard.isRemote) return
  if (pendingTabs.delete(tab)) keyboard.typeLine(target.command)
  if (target.hasOwnCd && workshopProgressOf(session.page)?.startDirectory)
    updateWorkshopProgress(session.page.run, { startDirectory: undefined })
}

/** Whether the current shell has yet to start in the page's directory, or to go there. */
export function isDirectoryPending(session: Session): boolean {
  const { current } = shellStore(session).getState()
  return shellKeyboardsStore(session).getState()[current]
    ? stateOf(session).pendingTabs.has(current)
    : workshopProgressOf(session.page)?.startDirectory !== undefined
}
