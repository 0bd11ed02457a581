/** The work that an event performs when it fires. */
export interface Action {
  run(): void
}

/** Wraps a plain function as an `Action`. */
export class Callback implements Action {
  readonly run: () => void

  constructor(run: () => void) {
    this.run = run
  }
}
