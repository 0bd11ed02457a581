import { createRoot } from 'react-dom/client'
import { type EngineClient, startEngine } from '../../hosts/engine/client'
import type { Beginning } from '../session/runs/own-run'
import { App } from './app'
import '../base/theme/theme.css'

/** Draws the page of a cluster that has been started. */
export function showPage(root: HTMLElement, begun: Beginning, engine: EngineClient): void {
  createRoot(root).render(<App begun={begun} engine={engine} startEngine={startEngine} />)
}
