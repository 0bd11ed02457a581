// The bounds of a class. The relay enforces them, and pages keep within them.

/** The most students that are connected at the same time. */
export const STUDENTS_MAX = 500
/** The most students that a teacher's page remembers, including those who left or were removed. */
export const ROSTER_MAX = 2000

export const MESSAGE_BYTES_MAX = 256 * 1024
/** A student may send this many messages at once, and then `MESSAGES_PER_SECOND`. */
export const MESSAGES_BURST = 60
export const MESSAGES_PER_SECOND = 10
/** An address may send this many wrong codes at once, and then `GUESSES_PER_SECOND`. */
export const GUESSES_BURST = 60
export const GUESSES_PER_SECOND = 1

/** The characters in one part of a file. JSON needs up to six bytes for each. */
export const PART_LENGTH = 32 * 1024
/** The parts of a run or a result. Together, they hold as much as the largest result file. */
export const PARTS_MAX = 512

export const NAME_LENGTH_MAX = 40
export const TITLE_LENGTH_MAX = 100
export const SENTENCE_LENGTH_MAX = 500
export const CHOICES_MAX = 26
export const FINISHED_LESSONS_MAX = 30

/** The relay sends a `tick` this often, which also keeps a proxy from closing the connection. */
export const TICK_INTERVAL_MS = 10_000
/** Each end drops a connection that has been silent for this long. */
export const SILENCE_MS_MAX = 60_000
