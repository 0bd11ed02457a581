// The only part of a class that every page loads.

/** What precedes the secret in the teacher's link. */
export const teacherFragmentPrefix = '#teach='

/** The `<meta>` element with which `kubarium class` announces itself to the playground. */
export const classMetaName = 'kubarium-class'

/** The query of the teacher's second window. */
export const privateScreenQuery = '?private'
