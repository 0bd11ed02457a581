import type { Learner } from './learner'

/**
 * The checks of the editor's examples, by example ID. Each check starts with the example applied,
 * follows its instructions as a reader would, and verifies the responses, logs, files and Events
 * that the example describes.
 */
export interface ExampleChecks {
  readonly [id: string]: (learner: Learner) => Promise<void> | void
}
