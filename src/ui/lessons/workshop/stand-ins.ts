import { appliedFiles } from '#teaching/workshops/format/applied-files'
import { readTextOrNone } from '#teaching/workshops/format/files'
import { standInsIn } from '#teaching/workshops/format/needs'
import { type Block, commandsOf } from '#teaching/workshops/format/workshop'
import type { Reading } from './reading'

/** Returns the stand-ins of a block and of the files that it applies, except those that the workshop makes. */
export function standInsOf({ workshop, parsed }: Reading, block: Block): readonly string[] {
  const commands = commandsOf([block]).map(({ text }) => text)
  const applied = appliedFiles(workshop, commands.join('\n'), parsed)
  const images = standInsIn(
    [
      commands.length === 0 ? block.text : '',
      ...commands,
      ...applied.map((path) => readTextOrNone(workshop, path)),
    ].join('\n'),
  )
  if (images.length === 0) return images
  const lines = [
    ...readTextOrNone(workshop, workshop.setup ?? '').split('\n'),
    ...commandsOf([...parsed.blocks.values()]).map(({ text }) => text),
  ]
  return images.filter(
    (image) =>
      !lines.some(
        (line) => line.includes(image) && /\b(build|describeImage|buildImage)\b/.test(line),
      ),
  )
}
