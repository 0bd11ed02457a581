import {
  type ChangeBase,
  type ChangeOutcome,
  enterJoint,
  leaveJoint,
  simpleChange,
} from '#engine/control-plane/raft/confchange/changer'
import { describeConfig, EMPTY_CONFIG } from '#engine/control-plane/raft/tracker/config'
import { parseConfChanges } from './conf-changes'
import type { TestDirective } from './datadriven'
import { describeProgress } from './progress-map'

/**
 * Runs one confchange file, like etcd-io/raft's `TestConfChangeDataDriven`. Each command starts
 * from the configuration that the previous command left.
 */
export class ConfChangeRun {
  #base: ChangeBase = {
    config: EMPTY_CONFIG,
    progress: new Map(),
    maxInflightMsgs: 10,
    maxInflightBytes: Number.POSITIVE_INFINITY,
    lastIndex: 0,
  }

  handle(directive: TestDirective): string {
    const output = this.#apply(directive)
    this.#base = { ...this.#base, lastIndex: this.#base.lastIndex + 1 }
    return output
  }

  #apply(directive: TestDirective): string {
    const changes = parseConfChanges(directive.input)
    if (typeof changes === 'string') return changes
    let outcome: ChangeOutcome
    if (directive.name === 'simple') {
      outcome = simpleChange(this.#base, changes)
    } else if (directive.name === 'enter-joint') {
      const autoLeave = directive.args.some(
        (arg) => arg.key === 'autoleave' && arg.values[0] === 'true',
      )
      outcome = enterJoint(this.#base, autoLeave, changes)
    } else if (directive.name !== 'leave-joint') {
      return 'unknown command'
    } else if (changes.length > 0) {
      return 'this command takes no input\n'
    } else {
      outcome = leaveJoint(this.#base)
    }
    if (!outcome.ok) return `${outcome.reason}\n`
    this.#base = { ...this.#base, config: outcome.config, progress: outcome.progress }
    return `${describeConfig(outcome.config)}\n${describeProgress(outcome.progress)}`
  }
}
