import { isPartial } from '../../userland/images/image'
import { argvOf } from './command'
import { type ContainerdOptions, type NewContainer, nativePrograms } from './containerd-options'
import type { ContainerStatus } from './cri'
import { createFallback, resolveInitCommand } from './launch'
import { argsFor } from './pod-program'

/**
 * Returns how much of a container is a guess: its `program`, or only `details` that a partial
 * description lacks. Undefined if the image is completely described, or described by the user.
 */
export function guessedPartOf(
  options: ContainerdOptions,
  { pod, config, image }: NewContainer,
): ContainerStatus['guessed'] {
  if (!isPartial(image) || image.isUserDescribed) return undefined
  // An add-on's own program, such as flanneld, is no guess, whatever else its image has.
  const native = nativePrograms(options, { pod, config, image })?.podProgram
  if (native && argsFor(native, argvOf(image, config))) return undefined
  const { userland } = options
  const program = (name: string) => userland().findProgram(image, name)
  const fallback = createFallback(userland(), { image, config, computer: { program } })
  const launch = resolveInitCommand(image, config, { program, fallback })
  const isUnknown =
    launch.ok && [fallback.unknownProgram, program('guess')].includes(launch.value.program)
  return isUnknown ? 'program' : 'details'
}
