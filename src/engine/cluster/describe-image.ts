import { parseQuantity, quantityValue } from '../api/machinery/quantity'
import type { LabCommand } from '../lab/commands/commands'
import { parseDuration } from '../lab/commands/duration'
import type { ImageNames } from '../lab/commands/user-image'
import type { UserImages } from '../node/runtime/images/user-images'
import { millis } from '../sim/time'
import type { ProgramDescription } from '../userland/images/stand-ins/described'

const defaultStartTime = millis(200)
const defaultMemoryBytes = 16 * 2 ** 20

/**
 * The names that a command gives to an image: `image` itself, then its repository with each
 * additional tag.
 */
export function imageNames({ image, tags = [] }: ImageNames): readonly string[] {
  const repository = image.replace(/:[^:/]+$/, '')
  return [image, ...tags.map((tag) => `${repository}:${tag}`)]
}

/**
 * Registers the user's description of how an image behaves. Returns an error message on failure.
 */
export function describeImage(
  images: UserImages,
  command: Extract<LabCommand, { type: 'describeImage' }>,
): string | undefined {
  return images.describe(imageNames(command), describedProgramOf(command))
}

function describedProgramOf(
  command: Extract<LabCommand, { type: 'describeImage' }>,
): ProgramDescription {
  const { ports = [], answers = {}, logs = '', exitCode, startsIn, runsFor, memory } = command
  const bytes = memory === undefined ? undefined : parseQuantity(memory)
  // If the image description has an `exitCode` but no `runsFor` duration, the program exits as soon
  // as it has started.
  const defaultRunMicros = exitCode === undefined ? undefined : 0
  const runMicros = runsFor === undefined ? defaultRunMicros : parseDuration(runsFor)
  return {
    ports,
    answers,
    logs,
    exitCode: exitCode ?? 0,
    startMicros:
      startsIn === undefined ? defaultStartTime : (parseDuration(startsIn) ?? defaultStartTime),
    memoryBytes: bytes?.ok ? quantityValue(bytes.quantity) : defaultMemoryBytes,
    ...(runMicros === undefined ? {} : { runMicros }),
  }
}
