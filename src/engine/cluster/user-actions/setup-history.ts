import type { LabCommand } from '../../lab/commands/commands'
import { isSetup } from '../../lab/runs/run'

/** The number of setup commands that are kept. A script can run them in an endless loop. */
const commandsMax = 1_000

/**
 * Records the commands that set up machines, images and traffic. A run's inputs have those of the
 * `lab` program only as keystrokes, which a restore without the history doesn't play.
 */
export class SetupHistory {
  readonly #commands: LabCommand[] = []
  #hasTyped = false

  record(command: LabCommand): void {
    if (isSetup(command) && this.#commands.length < commandsMax) this.#commands.push(command)
  }

  /** Notes that `lab` or `docker` runs a command. */
  noteTyped(command: LabCommand): void {
    this.#hasTyped ||= isSetup(command)
  }

  get commands(): readonly LabCommand[] {
    return this.#commands
  }

  /** The images that the user built or described. */
  images(): readonly string[] {
    return this.#commands.flatMap((command) => {
      // An image that is only pulled, loaded or removed may be a public one.
      const isMoved =
        command.type === 'setImageTag' && (command.source ?? command).image === command.image
      return 'image' in command && !isMoved ? command.image : []
    })
  }

  /** Returns `FinalState.setup`. */
  describe(): readonly LabCommand[] | undefined {
    return this.#hasTyped ? [...this.#commands] : undefined
  }
}
