/**
 * Whether the URL has `?embed`, which shows only the stage, for an article or a slide. An embedded
 * page neither reads nor writes browser storage.
 */
export const isEmbedded = new URLSearchParams(globalThis.location?.search ?? '').has('embed')
