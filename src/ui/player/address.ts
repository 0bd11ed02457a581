import { trimLink } from '../base/sharing/trim-link'

export interface PlayerAddress {
  /** The fragment without the player's options, as the main page accepts it. Empty if there is none. */
  readonly hash: string
  /** Undefined for the system's theme. */
  readonly theme: 'light' | 'dark' | undefined
}

export function parseAddress({ search, hash }: Pick<Location, 'search' | 'hash'>): PlayerAddress {
  const partsOf = (text: string) => trimLink(text).slice(1).split('&')
  const options = [...partsOf(search), ...partsOf(hash)]
  const link = partsOf(hash)
    .filter((part) => !part.startsWith('theme='))
    .join('&')
  const theme = (['light', 'dark'] as const).find((name) => options.includes(`theme=${name}`))
  return { hash: link && `#${link}`, theme }
}
