/** The work that an event performs when it fires. */
export interface Runnable {
  run(): void
}

/** Wraps a plain function as a `Runnable`. */
export class Callback implements Runnable {
  readonly run: () => void

  constructor(run: () => void) {
    this.run = run
  }
}
