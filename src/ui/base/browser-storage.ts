import { isEmbedded } from './embedded'

/**
 * Returns `localStorage`. Throws if the browser denies access to it, and always in an embedded
 * page.
 */
export function browserStorage(): Storage {
  if (isEmbedded) throw new Error('an embedded page keeps nothing')
  return localStorage
}
