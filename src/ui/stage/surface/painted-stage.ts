import type { MouseEvent } from 'react'
import type { Rect } from '../../base/rect'

/**
 * An overview that replaces the stage's cards. It does its own hit testing and focus handling, so
 * the surface forwards input to it.
 */
export interface PaintedStage {
  /**
   * True while the overview is shown instead of the cards. Otherwise it only handles clicks on the
   * background.
   */
  readonly isShown: boolean
  /** Returns the rectangles of all items that the arrow keys can reach, keyed by subject id. */
  rects(): ReadonlyMap<string, Rect>
  focus(id: string): void
  click(event: MouseEvent): void
  menu(event: MouseEvent): void
  move(event: MouseEvent): void
  leave(): void
}
