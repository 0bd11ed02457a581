import type { FieldProblem } from '#manifest/parse/field-path'
import type { TextRange } from '#manifest/parse/parse-manifest'
import type { Subject } from '../../session/subject'

/** `file` is the path of an app's file. Undefined for a range in the tab that the action ran on. */
export type FileRange = TextRange & { readonly file?: string | undefined }

/**
 * One line in the results of an editor action. The `note` tone is for warnings, such as a field
 * that is stored but not simulated.
 */
export interface EditorMessage extends Pick<FieldProblem, 'typo'> {
  readonly tone: 'good' | 'plain' | 'bad' | 'note'
  readonly text: string
  /** The API server's message without the editor's hint. Undefined for other messages. */
  readonly bareText?: string
  readonly range?: FileRange
  /**
   * The object to open in the inspector when the message is clicked. Undefined if there is none.
   */
  readonly subject?: Subject
  /**
   * The label that the summary counts this message under, such as `created` or `refused`. Undefined
   * if it isn't counted.
   */
  readonly outcome?: string
  /** The number of objects that the message stands for. Undefined for one. */
  readonly count?: number
  /** The API path of an object that was refused only for immutable fields, on its first error. */
  readonly immutablePath?: string | undefined
}

/** Whether the results hold an error or a warning, and so must stay until the user clears them. */
export function needsAttention(messages: readonly EditorMessage[]): boolean {
  return messages.some(({ tone }) => tone === 'bad' || tone === 'note')
}

/** A text with more objects folds at its first Apply, and shows their states in place of a list. */
export const UNFOLDED_OBJECTS_MAX = 6
