// The one image whose registry asks for a login.
import { splitRegistry } from './image-reference'

export const PRIVATE_REPOSITORY = 'kubarium/private'

/** What a pull presents to the registry. `none` if no Secret has an entry for it. */
export type Login = 'none' | 'wrong' | 'valid'

export function isPrivateImage(image: string): boolean {
  if (!image.includes(PRIVATE_REPOSITORY)) return false
  const [host, path] = splitRegistry(image)
  return host === 'docker.io' && path.split(/[:@]/)[0] === PRIVATE_REPOSITORY
}
