/** Matches up to the last base64url character, which every query and fragment of ours ends in. */
const UP_TO_LAST_CHARACTER = /^.*(?:(?<!%.?)[\w-]|%2D|%5F)/is

/**
 * Removes the punctuation that mail and chat programs include at the end of a link, plain or
 * percent-encoded, from a URL's query or fragment. A final `=` of an empty value goes with it.
 */
export function trimLink(part: string): string {
  return UP_TO_LAST_CHARACTER.exec(part)?.[0] ?? ''
}

export function hasQueryFlag(search: string, name: string): boolean {
  return new URLSearchParams(trimLink(search)).has(name)
}
