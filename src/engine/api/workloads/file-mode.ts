const MODE_MAX = 0o777

/**
 * Whether a decimal number is a usual file mode without its zero, as 644 is. Others, such as 420 and
 * 504, are usual modes in decimal, which is how the API server prints them.
 */
export const lacksOctalZero = (mode: number): boolean =>
  (mode > MODE_MAX ? /^[0-7]{3}$/ : /^(4[04][04]|50[05])$/).test(String(mode))
