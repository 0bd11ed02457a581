import type { Image } from '../../userland/images/image'
import { defaultPath } from '../../userland/shell/execute'
import type { ContainerConfig } from './cri'

/**
 * Returns the arguments of a container's init process. The pod's `command` replaces both ENTRYPOINT
 * and CMD; `args` alone replaces only CMD.
 */
export function argvOf(image: Image, { command, args }: ContainerConfig): readonly string[] {
  if (image.isStandIn) return image.entrypoint
  if (command) return [...command, ...(args ?? [])]
  return [...image.entrypoint, ...(args ?? image.cmd)]
}

/**
 * Returns the environment of a container's process: the runtime's defaults, overridden by the
 * image's variables and then by the pod's.
 */
export function environmentOf(
  { variables = {} }: Image,
  { env, tty }: ContainerConfig,
  defaults: { readonly hostname: string; readonly home: string },
): Map<string, string> {
  const all = new Map([
    ['PATH', defaultPath],
    ['HOSTNAME', defaults.hostname],
  ])
  if (tty) all.set('TERM', 'xterm')
  for (const overrides of [variables, env]) {
    for (const name of Object.keys(overrides)) all.set(name, overrides[name] as string)
  }
  if (!all.has('HOME')) all.set('HOME', defaults.home)
  return all
}
