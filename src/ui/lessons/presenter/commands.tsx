import { type Ref, useMemo } from 'react'
import type { Lesson } from '#teaching/lessons/format/lesson'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { isGesture, solutionMoves } from '#teaching/lessons/format/moves'
import { commandOutputsStore } from '../command-output'
import { typedCommands } from '../playback/script-shell'

export interface ShownCommand {
  readonly text: string
  readonly line: number
  readonly showsOutput: boolean
}

const OUTPUT_MARK = /\s*# output$/

/** Whether a command stands for a fault or a wait, which the stage shows. */
export const isStaging = ({ text }: ShownCommand): boolean => /^(lab|sleep) /.test(text)

/** Returns a step's commands. An example has only those that a user would type, and only marked output. */
export function useShownCommands(lesson: Lesson, step: number): ShownCommand[] {
  const { steps } = lesson
  const isSelective = hasTrait(lesson, 'selectedCommands')
  return useMemo(
    () =>
      solutionMoves(steps[step]!)
        .flatMap((move) =>
          move.type === 'script' && !(isSelective && isGesture(move)) ? typedCommands(move) : [],
        )
        .filter(({ text }) => !/# hidden$/m.test(text))
        .map(({ text, line }) => ({
          text: text.replace(OUTPUT_MARK, ''),
          line,
          showsOutput: !isSelective || OUTPUT_MARK.test(text),
        }))
        .filter((command) => command.showsOutput || !isStaging(command)),
    [steps, isSelective, step],
  )
}

/** Returns the commands that have begun, each with what it has printed. */
export function useBegunCommands(commands: readonly ShownCommand[]) {
  const outputs = commandOutputsStore.use()
  // The terminal records each line of a command on its own.
  const outputOf = ({ text, line }: ShownCommand) =>
    text
      .split('\n')
      .flatMap((_, index) => outputs[line + index] || [])
      .join('\n')
      .trimEnd()
  return commands
    .filter(({ line }) => line in outputs)
    .map((command) => ({ ...command, output: outputOf(command) }))
}

interface Props {
  readonly commands: readonly ShownCommand[]
  /** False if the terminal shows it. */
  readonly hasOutput?: boolean
  readonly ref?: Ref<HTMLDivElement>
}

export function Commands({ commands, hasOutput = true, ref }: Props) {
  const begun = useBegunCommands(commands)
  return (
    <div
      ref={ref}
      className="slide-commands"
      role="log"
      aria-label="Commands"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: long output must be scrollable by keyboard
      tabIndex={0}
      translate="no"
    >
      <div>
        {begun.map(({ text, line, showsOutput, output }) => (
          <samp key={line}>
            <b>$ {text}</b>
            {hasOutput && showsOutput && (
              <span data-table={/\S {3}/.test(output)} data-testid="example-output">
                {output}
              </span>
            )}
          </samp>
        ))}
      </div>
    </div>
  )
}
