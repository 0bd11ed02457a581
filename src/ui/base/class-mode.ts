/** The query parameter with which the light page of a class leads a student to the playground. */
export const classParameter = 'class'

const parameter = new URLSearchParams(globalThis.location?.search).get(classParameter) ?? ''

/** The id of the class in which this page is a student's playground. Undefined outside a class. */
export const studentClassId = /^[\da-z]{1,32}$/.test(parameter) ? parameter : undefined
