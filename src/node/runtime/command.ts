import type { Image } from '../../userland/images/image'
import type { ContainerConfig } from './cri'

/** Containerd's default for images that set none. */
const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/**
 * The words of a container's first process: a pod's command takes the place of ENTRYPOINT and CMD,
 * its args alone that of the CMD.
 */
export function argvOf(image: Image, { command, args }: ContainerConfig): readonly string[] {
  if (command) return [...command, ...(args ?? [])]
  return [...image.entrypoint, ...(args ?? image.cmd)]
}

/** What the first process finds in its environment: the image's variables, then the pod's. */
export function environmentOf(
  { variables = {} }: Image,
  { env, tty }: ContainerConfig,
  place: { readonly hostname: string; readonly home: string },
): Map<string, string> {
  const all = new Map([
    ['PATH', defaultPath],
    ['HOSTNAME', place.hostname],
  ])
  if (tty) all.set('TERM', 'xterm')
  for (const given of [variables, env]) {
    for (const name of Object.keys(given)) all.set(name, given[name] as string)
  }
  if (!all.has('HOME')) all.set('HOME', place.home)
  return all
}
