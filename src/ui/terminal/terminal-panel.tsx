import { ArrowUp, Plus, SquareTerminal, X } from 'lucide-react'
import { useEffect, useRef, useState, useSyncExternalStore } from 'react'
import { splitKey } from '#engine/api/object'
import { isExam } from '#engine/lab/spec/spec'
import { Button } from '../base/controls/button'
import { CloseButton } from '../base/controls/close-button'
import { IconButton } from '../base/controls/icon-button'
import { copyText } from '../base/sharing/clipboard'
import { execLine } from '../commands/shell/shell-connection'
import { shellKeyboardsStore } from '../commands/shell/shell-keyboard'
import { type ShellTab, shellStore } from '../commands/shell/shell-state'
import { userInputStore } from '../session/engine/auto-state'
import { kubectlBridgeStore } from '../session/engine/kubectl-bridge'
import { usePage, useSession } from '../session/owners/contexts'
import { spoilersStore } from '../session/teaching/spoilers'
import { fullScreenStore } from '../session/view/panel-order'
import { usePointedAt } from '../session/view/pointed-at'
import { notify } from '../session/view/ui-state'
import { ShellView } from './shell-view'
import { typedAheadOf } from './type-ahead'
import './terminal.css'

function useTabName({ id, target }: ShellTab): string {
  const { spec } = useSession()
  const shell = shellKeyboardsStore.use((keyboards) => keyboards[id]?.name ?? '')
  const [stream, ...others] = usePointedAt(({ streams }) => streams[shell]) ?? []
  if (target) return `${splitKey(target.pod).name} · ${target.container}`
  const more = others.length > 0 ? ` +${others.length}` : ''
  if (stream) return `${splitKey(stream.pod).name}${more} · ${stream.command}`
  return isExam(spec) ? 'controlplane' : 'Your computer'
}

interface Props {
  readonly isShown: boolean
  readonly canHide?: boolean
}

/** The terminal panel, with a tab for each shell on the user's simulated computer or in a container. */
export default function TerminalPanel({ isShown, canHide = true }: Props) {
  const { tabs, current, opener, add, hide } = shellStore.use()
  const hideAndRestoreFocus = () => {
    hide()
    if (opener instanceof HTMLElement) opener.focus()
  }
  return (
    <section
      className="terminal-panel enlarged relative flex h-full flex-col bg-surface"
      aria-label="Terminal"
      data-testid="terminal"
    >
      <div className="flex h-8 shrink-0 items-center gap-1 px-2 text-[13px]">
        <div role="tablist" aria-label="Shells" className="flex min-w-0 gap-1 overflow-x-auto">
          {tabs.map((tab) => (
            <Tab key={tab.id} tab={tab} isCurrent={tab.id === current} />
          ))}
        </div>
        <IconButton icon={Plus} label="New shell" className="btn-quiet" onClick={() => add()} />
        <span className="ml-auto flex shrink-0 items-center gap-1.5" hidden={!canHide}>
          {canHide && <KubectlBridgeButton />}
          <CloseButton label="Hide terminal" onClick={hideAndRestoreFocus} />
        </span>
      </div>
      {tabs.map((tab) => (
        <Screen key={tab.id} tab={tab} isCurrent={isShown && tab.id === current} />
      ))}
      {canHide && <PausedHint />}
    </section>
  )
}

/** A shell's tab. Its close icon is for the pointer only. Keyboard users close a tab with Delete. */
function Tab({ tab, isCurrent }: { readonly tab: ShellTab; readonly isCurrent: boolean }) {
  const { select, close } = shellStore.use()
  const name = useTabName(tab)
  return (
    <button
      type="button"
      role="tab"
      aria-selected={isCurrent}
      aria-keyshortcuts="Delete"
      className="tab max-w-60"
      title={tab.target && execLine(tab.target)}
      onClick={() => select(tab.id)}
      onKeyDown={({ key }) => key === 'Delete' && close(tab.id)}
    >
      <SquareTerminal aria-hidden size={14} className="shrink-0" />
      <span className="truncate">{name}</span>
      <span
        aria-hidden
        title={`Close ${name} (Del)`}
        onClick={(event) => {
          event.stopPropagation()
          close(tab.id)
        }}
      >
        <X size={13} />
      </span>
    </button>
  )
}

/**
 * A button that copies the command which connects the user's real kubectl to this cluster. Shown
 * only if the page is served locally.
 */
function KubectlBridgeButton() {
  const page = usePage()
  const line = kubectlBridgeStore.use((state) => state.line)
  if (!line) return null
  const copy = async () => {
    if (await copyText(line)) {
      notify(page, 'Copied. Paste it into your own terminal, then use kubectl there.', 'good')
    } else notify(page, `Type this into your own terminal: ${line}`)
  }
  return (
    <Button
      variant="quiet"
      className="max-[719px]:hidden presenter:hidden"
      title={line}
      onClick={copy}
    >
      Use my own kubectl
    </Button>
  )
}

/**
 * A hint shown while the clock is paused, because commands that wait for the cluster hang until it
 * runs again.
 */
function PausedHint() {
  const { lab } = useSession()
  const isPaused = useSyncExternalStore(lab.subscribe, () => lab.get()?.activity === 'paused')
  // A lesson's question has its own line about the clock.
  const isQuestionOpen = spoilersStore.use((spoilers) => spoilers.isQuestionOpen)
  if (!isPaused || isQuestionOpen) return null
  return (
    <p className="shrink-0 px-3 py-0.5 text-xs text-muted" role="status">
      The clock is paused. Press Space on the stage to run it.
    </p>
  )
}

function Screen({ tab, isCurrent }: { readonly tab: ShellTab; readonly isCurrent: boolean }) {
  const session = useSession()
  const box = useRef<HTMLDivElement>(null)
  const view = useRef<ShellView>(undefined)
  const [endMessage, setEndMessage] = useState<string>()
  const [hiddenCount, setHiddenCount] = useState(0)
  const [isFullScreen, setIsFullScreen] = useState(false)
  const close = shellStore.use((state) => state.close)
  useEffect(() => {
    if (!box.current) return undefined
    const opened = new ShellView(session, tab.target, box.current, setEndMessage)
    view.current = opened
    opened.scriptStart.onChange = setHiddenCount
    opened.onFullScreen = setIsFullScreen
    opened.typeAtPrompt(() => shellStore(session).getState().takeLine(tab.id))
    const ahead = typedAheadOf(session).get(tab.id)
    if (ahead) opened.typeKeys([...ahead.inputs, ...ahead.text])
    typedAheadOf(session).delete(tab.id)
    shellKeyboardsStore(session).setState({ [tab.id]: opened })
    return () => {
      shellKeyboardsStore(session).setState({ [tab.id]: undefined })
      opened.close()
      setIsFullScreen(false)
    }
  }, [session, tab.id, tab.target])
  useEffect(() => {
    if (isCurrent && shellStore(session).getState().takesFocus) view.current?.focus()
  }, [session, isCurrent])
  useEffect(() => {
    if (!isCurrent || !isFullScreen) return undefined
    fullScreenStore(session.page).setState({ isShown: true })
    return () => fullScreenStore(session.page).setState({ isShown: false })
  }, [session, isCurrent, isFullScreen])
  const name = useTabName(tab)
  return (
    <div
      role="tabpanel"
      aria-label={name}
      className="flex min-h-0 flex-1 flex-col"
      hidden={!isCurrent}
      data-testid={isCurrent ? 'terminal-screen' : undefined}
      onKeyDownCapture={({ key }) => {
        const typedAtMs = key === 'Enter' ? Number.NEGATIVE_INFINITY : performance.now()
        userInputStore(session.page).setState({ typedAtMs })
      }}
    >
      {hiddenCount > 1 && (
        <Button
          icon={ArrowUp}
          className="absolute top-9 right-5 z-10 h-6"
          onClick={() => view.current?.scriptStart.show()}
        >
          {hiddenCount} lines above
        </Button>
      )}
      <div ref={box} translate="no" className="shell-screen min-h-0 flex-1 bg-stage font-mono" />
      {endMessage !== undefined && (
        <p
          role="status"
          className="flex items-center gap-2 border-t border-line px-3 py-1.5 text-[13px] text-muted"
          data-testid="terminal-end"
        >
          {endMessage}
          <Button className="h-7" onClick={() => close(tab.id)}>
            Close tab
          </Button>
        </p>
      )}
    </div>
  )
}
