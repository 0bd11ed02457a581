/** The `<meta>` element that marks the page of a SCORM package. Its content is a `PackagedLesson`. */
export const scormMetaName = 'kubarium-scorm'

export interface PackagedLesson {
  /** Undefined for a teacher's own lesson. */
  readonly id?: string | undefined
  readonly text: string
}
