// The limits of a lesson's file. They bound the time that parsing and testing can take.

/** The length of the file, in characters. */
export const lessonLengthMax = 200_000
export const lessonLinesMax = 4_000
export const lineLengthMax = 5_000
/** The number of `*`, `_`, `[` and `]` characters, which the parser pairs in quadratic time. */
export const delimitersMax = 4_000
/** How deeply lists, quotes and emphasis may nest. */
export const nestingMax = 20
export const stepsMax = 30
export const choicesMax = 6
export const mistakesMax = 10
export const varyNamesMax = 100
export const varyValuesMax = 20
export const varyValueLengthMax = 100
export const pointsMax = 100
export const examHoursMax = 24
export const fileNameLengthMax = 100
/** An example answers a question within a minute. */
export const exampleStepsMax = 4
