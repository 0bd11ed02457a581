import { hasQueryFlag } from './trim-link'

/**
 * Whether the URL has `?embed`, which shows only the stage, for an article or a slide. An embedded
 * page neither reads nor writes browser storage.
 */
export const isEmbedded = hasQueryFlag(globalThis.location?.search ?? '', 'embed')
