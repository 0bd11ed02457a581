import { X } from 'lucide-react'
import { usePresenter } from '../base/presenter-mode'
import { Tip } from '../base/tip'
import { ClockControls } from '../clock/clock-controls'
import { Logo } from './logo'
import { TopActions } from './top-actions'

/**
 * The top bar: cluster, clock and view controls. Below 1260 pixels the clock wraps to its own line.
 * Presenter mode keeps only the clock and an Exit button.
 */
export function TopBar() {
  const isPresenting = usePresenter((state) => state.on)
  return isPresenting ? (
    <header className="enlarged flex shrink-0 items-center gap-3 border-b border-line bg-surface px-2 py-1">
      <h1 className="sr-only">Kubarium, presenter mode</h1>
      <div className="flex min-w-0 flex-1 justify-center">
        <ClockControls />
      </div>
      <LeavePresenter />
    </header>
  ) : (
    <header className="flex min-h-11 shrink-0 items-center gap-x-3 gap-y-1.5 border-b border-line bg-surface px-3 py-1.5 max-[1259px]:flex-wrap">
      <Logo />
      <div className="flex min-w-0 flex-1 justify-center max-[1259px]:order-last max-[1259px]:basis-full">
        <ClockControls />
      </div>
      <div className="ml-auto">
        <TopActions />
      </div>
    </header>
  )
}

function LeavePresenter() {
  const toggle = usePresenter((state) => state.toggle)
  return (
    <Tip text="Exit presenter mode" keys="Esc">
      <button type="button" className="btn" data-testid="leave-presenter" onClick={toggle}>
        <X size={14} aria-hidden /> Exit
      </button>
    </Tip>
  )
}
