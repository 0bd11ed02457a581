import { Cable, FileCode, type LucideIcon, SquareTerminal, X } from 'lucide-react'
import { Button } from '../base/button'
import { IconButton } from '../base/icon-button'
import { Tip } from '../base/tip'
import { ClockControls } from '../clock/clock-controls'
import { Needs } from '../session/capabilities'
import { usePage } from '../session/owners/contexts'
import { presenterStore } from '../session/view/presenter-mode'
import { ArrangementSwitch } from '../stage/arrangement-switch'
import { FocusButton } from '../stage/focus/focus-button'
import { ClassButton } from './class-slots'
import { Logo } from './logo'
import {
  isConnectionTestShown,
  isPanelShown,
  toggleConnectionTest,
  toggleManifest,
  toggleTerminal,
  useOpenPanels,
} from './panels'
import { TopActions } from './top-actions'
import './top-bar.css'

/** The top bar: the cluster, the clock and the menu. In a narrow window the clock has its own line. */
export function TopBar() {
  const isPresenting = presenterStore.use((state) => state.on)
  if (isPresenting) return <PresenterBar />
  return (
    <header className="top-bar">
      <Logo />
      <Needs capability="clock">
        <ClockControls />
      </Needs>
      <TopActions />
    </header>
  )
}

/** The top bar of presenter mode: the arrangements, the clock, and a button for each panel. */
function PresenterBar() {
  const page = usePage()
  const open = useOpenPanels()
  return (
    <header className="presenter-bar enlarged">
      <h1 className="sr-only">Kubarium, presenter mode</h1>
      <ArrangementSwitch />
      <FocusButton />
      <Needs capability="clock">
        <ClockControls />
      </Needs>
      <fieldset className="flex items-center gap-1" aria-label="Panels">
        <ClassButton />
        <PanelButton
          icon={FileCode}
          label="Manifest"
          keys="m"
          isShown={isPanelShown(page, 'manifest', open)}
          onClick={() => toggleManifest(page)}
        />
        <Needs capability="terminal">
          <PanelButton
            icon={SquareTerminal}
            label="Terminal"
            keys="`"
            isShown={isPanelShown(page, 'terminal', open)}
            onClick={() => toggleTerminal(page)}
          />
        </Needs>
        <Needs capability="traffic">
          <PanelButton
            icon={Cable}
            label="Test a connection"
            keys="c"
            isShown={isConnectionTestShown(page, open)}
            onClick={() => toggleConnectionTest(page)}
          />
        </Needs>
        <IconButton
          icon={X}
          label="Exit presenter mode"
          keys="Esc"
          className="btn-quiet"
          data-testid="leave-presenter"
          onClick={presenterStore(page).getState().toggle}
        />
      </fieldset>
    </header>
  )
}

interface PanelButtonProps {
  readonly icon: LucideIcon
  readonly label: string
  readonly keys: string
  readonly isShown: boolean
  onClick(): void
}

/** A toggle that shows its label if the bar has room, and otherwise its icon. */
function PanelButton({ icon: Icon, label, keys, isShown, onClick }: PanelButtonProps) {
  return (
    <Tip text={label} keys={keys}>
      <Button
        variant="quiet"
        className="panel-button"
        aria-label={label}
        aria-pressed={isShown}
        onClick={onClick}
      >
        <Icon size={15} aria-hidden />
        <span>{label}</span>
      </Button>
    </Tip>
  )
}
