import type { Panel } from '../../session/view/panel-order'
import type { OwnSizes, TERMINAL_SHARES } from './sizes'

export interface WindowInput {
  /** The room between the page's bars. */
  readonly width: number
  readonly height: number
  /** Unlike `height`, this stays the same when a slide, the timeline or the transcript opens. */
  readonly windowHeight: number
  /** The part of the stage's height that isn't the picture. */
  readonly stageBarsHeight: number
  /** Above 1 in presenter mode. */
  readonly typeScale: number
  /** What the instructions are, or what their step asks for. Undefined if the side column has none. */
  readonly text?: 'lesson' | 'typing' | 'writing' | 'review' | 'workshop' | undefined
  /** Undefined if the editor is closed, or behind the instructions. */
  readonly file?: 'manifest' | 'script' | undefined
  /** The open panels. A shown place may hide some of them. */
  readonly open: readonly Panel[]
  readonly shows: { readonly tabs: boolean; readonly terminal: boolean; readonly browser: boolean }
  readonly terminalUse: keyof typeof TERMINAL_SHARES
  readonly isBrowserEnlarged: boolean
  readonly hasCloseUp: boolean
  /** Whether a small window has the tabs below the stage, instead of over it. */
  readonly needsStage: boolean
  readonly own: OwnSizes
}
