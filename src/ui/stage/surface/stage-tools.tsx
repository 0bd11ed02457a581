import { Map as MapIcon, Maximize } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button } from '../../base/controls/button'
import { stageOptionsStore } from './stage-options'

interface Props {
  readonly minimap?: ReactNode
  readonly onFit: () => void
}

/** The minimap and the Fit button, shown after the user has panned or zoomed the stage. */
export function StageTools({ minimap, onFit }: Props) {
  const isOpen = stageOptionsStore.use((state) => state.minimap)
  const toggle = stageOptionsStore.use((state) => state.toggle)
  return (
    <div className="stage-tools">
      {isOpen && minimap}
      <div className="flex items-center gap-1.5">
        {minimap && (
          <Button
            aria-pressed={isOpen}
            aria-label="Minimap"
            title={isOpen ? 'Hide minimap' : 'Show minimap'}
            onClick={() => toggle('minimap')}
          >
            <MapIcon size={14} aria-hidden />
          </Button>
        )}
        <Button icon={Maximize} title="Show the whole stage (0)" onClick={onFit}>
          Fit
        </Button>
      </div>
    </div>
  )
}
