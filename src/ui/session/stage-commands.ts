import type { Subject } from './ui-state'

/** The commands that other features can send to the stage. */
export interface StageCommands {
  /** Zooms the stage so that everything is visible. */
  fit(): void
  zoomIn(): void
  zoomOut(): void
  /**
   * Pans the stage until the subject is visible. Does nothing if the subject is not on the stage.
   */
  reveal(subject: Subject): void
  toggleMinimap(): void
  /** Toggles whether the stage pans to each new selection. */
  toggleFollow(): void
}

let mounted: StageCommands | undefined

/** Forwards each command to the mounted stage. Does nothing while no stage is mounted. */
export const stageCommands: StageCommands = {
  fit: () => mounted?.fit(),
  zoomIn: () => mounted?.zoomIn(),
  zoomOut: () => mounted?.zoomOut(),
  reveal: (subject) => mounted?.reveal(subject),
  toggleMinimap: () => mounted?.toggleMinimap(),
  toggleFollow: () => mounted?.toggleFollow(),
}

/**
 * Registers the mounted stage as the target of `stageCommands`. Returns the function that
 * unregisters it.
 */
export function registerStageCommands(commands: StageCommands): () => void {
  mounted = commands
  return () => {
    if (mounted === commands) mounted = undefined
  }
}
