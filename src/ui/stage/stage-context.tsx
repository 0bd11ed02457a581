import { createContext, useContext } from 'react'
import { useValue } from '../session/hooks'
import type { StageLayout } from './layout/stage-layout'
import type { Cells } from './pods/cell-book'
import type { StageModel, StageViews } from './stage-model'

/**
 * The data sources, model and layout of the machines arrangement. Consumers re-render whenever the
 * model or layout changes.
 */
export interface Places {
  readonly views: StageViews
  readonly model: StageModel
  readonly layout: StageLayout
}

const PlacesContext = createContext<Places | undefined>(undefined)

export const PlacesProvider = PlacesContext.Provider

export function usePlaces(): Places {
  const places = useContext(PlacesContext)
  if (!places) throw new Error('useStageContext must be used within a StageProvider')
  return places
}

export function cellsOf({ views, model, layout }: Places): Cells {
  return views.book.arrange(views.board.get(), layout, model.masters)
}

/** Returns the cells of all pods, and re-renders whenever any pod changes. */
export function useCells(): Cells {
  const places = usePlaces()
  useValue(places.views.board)
  return cellsOf(places)
}
