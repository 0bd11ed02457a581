import { hasQueryFlag } from '../sharing/trim-link'

/**
 * Whether this document is the player: player.html, or the main page with `?embed`. The player
 * neither reads nor writes browser storage.
 */
export const isEmbedded =
  hasQueryFlag(globalThis.location?.search ?? '', 'embed') ||
  globalThis.document?.documentElement?.dataset.page === 'player'
