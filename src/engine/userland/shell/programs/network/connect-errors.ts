import { usesMusl } from '../../../files/musl'
import type { NetworkError } from '../../../net/network'
import type { Process } from '../../process'

const glibcTexts: { readonly [error in NetworkError]: string } = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
  name: 'bad address',
  again: 'bad address',
}
const muslTexts = {
  ...glibcTexts,
  unreachable: 'Host is unreachable',
  timeout: 'Operation timed out',
}

/** Returns `strerror` for a failed `connect`, whose wording depends on the image's C library. */
export const connectErrorText = ({ files }: Process, error: NetworkError): string =>
  (usesMusl(files) ? muslTexts : glibcTexts)[error]
