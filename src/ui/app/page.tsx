import { createRoot } from 'react-dom/client'
import { type EngineClient, startEngine } from '../../hosts/engine/client'
import type { RunStart } from '../session/runs/tab-run'
import { setExercise } from '../session/spoilers'
import { App } from './app'
import '../base/theme/theme.css'

export { preloadMachinesStage } from '../stage/arranged-stage'

/** Renders the page for an engine that is already running. */
export function renderPage(root: HTMLElement, initialRun: RunStart, engine: EngineClient): void {
  setExercise(initialRun.exerciseFrom)
  createRoot(root).render(<App initialRun={initialRun} engine={engine} startEngine={startEngine} />)
}
