import { createContext, useContext } from 'react'
import { useValue } from '../session/sources/hooks'
import { tierOf } from './layout/component-slots'
import type { StageLayout } from './layout/stage-layout'
import type { Cells } from './pods/cell-allocator'
import type { StageModel, StageViews } from './stage-model'

/**
 * The data sources, model and layout of the machines arrangement. Consumers re-render whenever the
 * model or layout changes.
 */
export interface StageContextValue {
  readonly views: StageViews
  readonly model: StageModel
  readonly layout: StageLayout
}

const StageContext = createContext<StageContextValue | undefined>(undefined)

export const StageProvider = StageContext.Provider

export function useStageContext(): StageContextValue {
  const stage = useContext(StageContext)
  if (!stage) throw new Error('useStageContext must be used within a StageProvider')
  return stage
}

/** Returns the rectangle of a machine's card, or of the placeholder it is collapsed into. Undefined without either. */
export function machineRect({ model, layout }: Omit<StageContextValue, 'views'>, id: string) {
  const curtain = model.hiddenMasters?.includes(id) ? layout.curtain : undefined
  return layout.machines.get(id) ?? curtain ?? tierOf(layout, id)?.line
}

/** Returns the rectangle at which the wires to the masters begin, for a load balancer or the user's computer. */
export function entranceRect({ model, layout }: Omit<StageContextValue, 'views'>, id: string) {
  return (model.clients.includes(id) && layout.apiEndpoint) || layout.machines.get(id)
}

export function cellsOf({ views, model, layout }: StageContextValue): Cells {
  return views.cellAllocator.arrange(views.podIndex.get(), layout, model.masters)
}

/** Returns the cells of all pods, and re-renders whenever any pod changes. */
export function useCells(): Cells {
  const stage = useStageContext()
  useValue(stage.views.podIndex)
  return cellsOf(stage)
}
