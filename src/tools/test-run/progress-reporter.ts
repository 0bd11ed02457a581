type Test = { id: string; ok(): boolean }

/** A reporter for both Vitest and Playwright: sends progress to test.mjs over the IPC channel. */
export default class ProgressReporter {
  #total = 0
  #unit = ''
  /** Whether each finished test or test file passed, by ID. A retry replaces the earlier result. */
  #results = new Map<string, boolean>()

  // Vitest's reporter hooks.
  onTestRunStart(files: unknown[]) {
    this.#total = files.length
    this.#unit = 'files'
  }

  onTestModuleEnd(file: Test) {
    this.#record(file)
  }

  // Playwright's reporter hooks.
  onBegin(_config: unknown, suite: { allTests(): Test[] }) {
    this.#total = suite.allTests().length
    this.#unit = 'journeys'
  }

  onTestEnd(test: Test) {
    this.#record(test)
  }

  /** Records one result, and sends the progress line to test.mjs. */
  #record(test: Test) {
    this.#results.set(test.id, test.ok())
    const failed = [...this.#results.values()].filter((passed) => !passed).length
    const done = `${this.#results.size} of ${this.#total} ${this.#unit}`
    if (process.connected) process.send?.(failed === 0 ? done : `${done}, ${failed} failed`)
  }
}
