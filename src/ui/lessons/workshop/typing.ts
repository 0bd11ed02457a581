// Types a workshop's commands into the terminal, one after the other.

import { firstWord } from '#teaching/workshops/format/commands'
import { opensShell } from '#teaching/workshops/format/needs'
import type { WorkshopCommand } from '#teaching/workshops/format/workshop'
import { readLines } from '#teaching/workshops/play/lines'
import { small } from '../../base/window-width'
import { type ShellKeyboard, shellKeyboardsStore } from '../../commands/shell/shell-keyboard'
import { shellStore } from '../../commands/shell/shell-state'
import { recordTerminalInput } from '../../session/downloads/consent-state'
import type { Session } from '../../session/owners/session'
import { perSession, sessionStore } from '../../session/owners/stores'
import { waitFor } from '../../session/sources/wait-for'
import { updateWorkshopProgress, workshopProgressOf } from '../../session/teaching/open-workshop'
import { raisePanel } from '../../session/view/panel-order'
import { notify } from '../../session/view/ui-state'
import { requestPersistence } from '../progress'
import { enterDirectory } from './page-directory'

/** Most commands end sooner, so that the next one simply follows. */
const BUSY_AFTER_MS = 1_200

const readsKeys = /^(sudo )?(vim?|less|read|top) |^.* (edit|-it|-ti) /

type BusyChoice = 'new' | 'interrupt' | 'here' | 'cancel'

interface TypingState {
  /** The commands that wait for their turn. */
  readonly queued: readonly WorkshopCommand[]
  /** Set while the first of them waits for a busy terminal. */
  readonly choose?: ((choice: BusyChoice) => void) | undefined
  /** Whether it waits because the terminal is in a pod or on a node, which may lack its program. */
  readonly isElsewhere?: boolean
  /** The command that was last put on the prompt for editing, with the names that were chosen so far. */
  readonly offered?: { readonly command: WorkshopCommand; readonly line: string } | undefined
}

export const typingStore = sessionStore<TypingState>(() => ({ queued: [] }))

const queueOf = perSession(() => ({ last: Promise.resolve() }))

export function enqueue(session: Session, job: () => Promise<void>): Promise<void> {
  const queue = queueOf(session)
  queue.last = queue.last.then(job).catch((error) => {
    if (!session.ended.aborted) notify(session.page, `The workshop couldn't go on. ${error}`, 'bad')
  })
  return queue.last
}

export function cancelQueued(session: Session): void {
  typingStore(session).getState().choose?.('cancel')
  typingStore(session).setState({ queued: [] })
}

/** Selects the current shell or a new one, and returns its tab. Only a phone's terminal stays hidden. */
export function selectShell(session: Session, isNew = false): number {
  const { tabs, current, showWithoutFocus, selectWithoutShowing } = shellStore(session).getState()
  const select = small.matches() ? selectWithoutShowing : showWithoutFocus
  const hasEnded = shellKeyboardsStore(session).getState()[current]?.hasEnded
  return select(isNew || hasEnded || tabs.length === 0 ? undefined : current)
}

async function keyboardOf(session: Session, tab: number): Promise<ShellKeyboard> {
  const keyboards = shellKeyboardsStore(session)
  const keyboard = await waitFor([keyboards], () => keyboards.getState()[tab], session.ended)
  session.ended.throwIfAborted()
  return keyboard!
}

/** Types the lines of one command, and doesn't wait for its end. */
async function typeCommand(keyboard: ShellKeyboard, text: string): Promise<void> {
  for (const line of text.split('\n')) {
    if (!(await keyboard.waitForPrompt())) return
    keyboard.typeLine(line)
  }
}

/** Types a foreground script, in a new shell unless the current one is free. */
export async function typeUnasked(session: Session, line: string): Promise<void> {
  const { isIdle, isRemote } = await keyboardOf(session, selectShell(session))
  const tab = shellStore(session)
    .getState()
    .showWithoutFocus(selectShell(session, !isIdle || isRemote))
  await typeCommand(await keyboardOf(session, tab), line)
}

/** Queues a command, or the user's version of it. One line with placeholders waits on the prompt. */
export function runCommand(session: Session, command: WorkshopCommand, edited?: string): void {
  const store = typingStore(session)
  const isQueued = () => store.getState().queued.includes(command)
  if (isQueued()) return
  recordTerminalInput(session)
  void requestPersistence(session.page)
  store.setState(({ queued }) => ({ queued: [...queued, command] }))
  void enqueue(session, async () => {
    const tab = isQueued() ? await findFreeShell(session, command) : undefined
    if (tab === undefined || !isQueued()) return
    const keyboard = await keyboardOf(session, tab)
    enterDirectory(session, tab)
    await keyboard.waitForPrompt()
    const { lastId } = await readLines(session.engine.lab)
    const text = edited ?? command.text
    const line = isEditedAtPrompt(command) ? oneLine(text) : undefined
    const placeholder = command.placeholders.find((one) => text.includes(one))
    const progress = workshopProgressOf(session.page)!
    updateWorkshopProgress(session.page.run, {
      typedAfter: { ...progress.typedAfter, [commandKey(progress.page, command)]: lastId },
    })
    if (line) keyboard.offerLine(line, placeholder)
    else await typeCommand(keyboard, text)
    const hasLostFocus = document.activeElement === document.body && !small.matches()
    if (hasLostFocus || opensShell(command.text) || readsKeys.test(command.text)) keyboard.focus()
    store.setState(({ queued }) => ({
      offered: line ? { command, line } : undefined,
      queued: line ? [] : queued.filter((other) => other !== command),
    }))
  })
}

/** The prompt holds one line, so a longer command is edited in the text. */
export const isEditedAtPrompt = ({ text, placeholders }: WorkshopCommand): boolean =>
  placeholders.length > 0 && !oneLine(text).includes('\n')

/** A line may have several inline commands. */
export const commandKey = (page: number, { line, text }: WorkshopCommand): string =>
  `${page}:${line}:${text.length}`

const oneLine = (text: string): string => text.replace(/ *\\\n\s*/g, ' ')

/** Resolves to the tab of a shell at its prompt. Undefined if the user cancels. */
async function findFreeShell(
  session: Session,
  command: WorkshopCommand,
): Promise<number | undefined> {
  const [shells, store] = [shellStore(session), typingStore(session)]
  const { terminal } = command
  if (terminal) shells.getState().showWithoutFocus(shells.getState().tabs[terminal - 1]?.id)
  let choice: BusyChoice | boolean = command.interrupts ? 'interrupt' : false
  while (choice !== 'cancel' && store.getState().queued.includes(command)) {
    const tab = shells.getState().showWithoutFocus(selectShell(session, choice === 'new'))
    raisePanel(session.page, 'terminal')
    const keyboard = await keyboardOf(session, tab)
    if (choice === 'interrupt' && !keyboard.isIdle) keyboard.interrupt()
    choice = await waitForTurn(session, keyboard, command)
    if (choice === true || choice === 'here') return tab
    // A machine that is off ends every new shell.
    if (keyboard.hasEnded) break
  }
  store.setState({ queued: [] })
  return undefined
}

/** Resolves to the user's choice, or else to whether the shell has reached its prompt. */
async function waitForTurn(
  session: Session,
  keyboard: ShellKeyboard,
  command: WorkshopCommand,
): Promise<BusyChoice | boolean> {
  const store = typingStore(session)
  // Many courses leave it to the student to exit a pod's shell. A scenario's nodes have kubectl.
  const isForOwnComputer =
    /^(kubectl|helm|minikube|kind)$/.test(firstWord(command.text)) &&
    workshopProgressOf(session.page)?.scenario === undefined
  let isWaiting = true
  const choice = await new Promise<BusyChoice | boolean>((choose) => {
    const ask = () => {
      if (!store.getState().queued.includes(command)) choose('cancel')
      else if (isWaiting)
        store.setState({ choose, isElsewhere: keyboard.isIdle && keyboard.isRemote })
    }
    setTimeout(ask, BUSY_AFTER_MS)
    void keyboard
      .waitForPrompt()
      .then((isAtPrompt) =>
        isAtPrompt && keyboard.isRemote && isForOwnComputer ? ask() : choose(isAtPrompt),
      )
  })
  isWaiting = false
  store.setState({ choose: undefined })
  return choice
}
