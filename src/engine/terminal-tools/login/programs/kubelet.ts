import { refusedGap } from '../../../std/gap'
import type { Program } from '../../../userland/shell/process'

/** Creates the `kubelet` executable of a release, as a user runs it from a shell. */
export function kubeletProgram(version: string): Program {
  return function* (process) {
    if (process.args.includes('--version')) {
      yield* process.print(`Kubernetes ${version}\n`)
      return 0
    }
    const gap = refusedGap(
      'program',
      'kubelet',
      "Kubarium doesn't simulate a kubelet outside systemd; use systemctl start kubelet",
    )
    yield* process.errors.write(`${process.computer.recordGap(gap)}\n`)
    return 1
  }
}
