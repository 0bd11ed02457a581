import { pageStore } from '../base/stores'
import { useView } from './view-settings'

/** A panel next to the stage. The connection test counts as the inspector, whose place it takes. */
export type Panel = 'lesson' | 'manifest' | 'follow' | 'terminal' | 'inspector'

/**
 * The panels in the order in which the user opened them, the latest last. Where several open panels
 * share one place, the latest is shown.
 */
export const usePanelOrder = pageStore<{ readonly order: readonly Panel[] }>(() => ({ order: [] }))

/** Whether the editor's tab is a script, whose lines are longer than a manifest's. */
export const useScriptTab = pageStore(() => ({ isShown: false }))

export function raisePanel(panel: Panel): void {
  const { order } = usePanelOrder.getState()
  if (order.at(-1) === panel) return
  usePanelOrder.setState({ order: [...order.filter((other) => other !== panel), panel] })
}

export function removePanel(panel: Panel): void {
  usePanelOrder.setState(({ order }) => ({ order: order.filter((other) => other !== panel) }))
}

/** Opens the manifest editor, in front of the panels that share its place. */
export function showManifest(): void {
  useView.getState().set({ editorOpen: true })
  raisePanel('manifest')
}
