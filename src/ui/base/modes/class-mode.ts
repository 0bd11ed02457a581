/** The query parameter with which the light page of a class leads a student to the playground. */
export const classParameter = 'class'

const parameter = new URLSearchParams(globalThis.location?.search).get(classParameter) ?? ''

/** The scope of the student whose playground this page is. Undefined outside a class. */
export const studentScope = /^[\da-z]{1,32}$/.test(parameter) ? parameter : undefined
