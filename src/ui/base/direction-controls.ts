/**
 * Writes Unicode's direction controls as Go's `%q` does, such as `\u202e`. In a name, such a character
 * is invisible, and would reverse the rest of the message around it.
 */
export const escapeDirectionControls = (text: string): string =>
  text.replace(/[\u202a-\u202e\u2066-\u2069]/g, (char) => `\\u${char.charCodeAt(0).toString(16)}`)
