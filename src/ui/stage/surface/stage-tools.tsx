import { Map as MapIcon, Maximize } from 'lucide-react'
import type { ReactNode } from 'react'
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
          <button
            type="button"
            className="btn"
            aria-pressed={isOpen}
            aria-label="Minimap"
            title={isOpen ? 'Hide minimap' : 'Show minimap'}
            onClick={() => toggle('minimap')}
          >
            <MapIcon size={14} aria-hidden />
          </button>
        )}
        <button type="button" className="btn" title="Show the whole stage (0)" onClick={onFit}>
          <Maximize size={14} aria-hidden /> Fit
        </button>
      </div>
    </div>
  )
}
