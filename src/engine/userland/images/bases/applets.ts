import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import type { Process } from '../../shell/process'
import { applets } from './applet-names'

const names = Object.values(applets).join(' ').trim().split(/\s+/)
const allApplets = new Set([...names, 'ash', 'sh', 'busybox'])

/**
 * The BusyBox multi-call binary: runs the applet that `argv[0]` names, or the first argument if it
 * is invoked as `busybox`.
 */
export function* busyboxProgram(process: Process): Task<number> {
  const { args, computer, variables, files, input, output, errors } = process
  const invokedAs = args[0]?.split('/').at(-1) ?? ''
  const appletArgs = invokedAs === 'busybox' ? args.slice(1) : [invokedAs, ...args.slice(1)]
  const [name] = appletArgs
  if (name === undefined || name === '--help') {
    yield* process.print(
      `BusyBox v1.37.0 (2025-08-05 16:40:33 UTC) multi-call binary.\n\nUsage: busybox [function [arguments]...]\n   or: busybox --list\n\nCurrently defined functions:\n\t${[...allApplets].sort().join(', ')}\n`,
    )
    return 0
  }
  if (name === '--list') {
    yield* process.print(
      [...allApplets]
        .sort()
        .map((applet) => `${applet}\n`)
        .join(''),
    )
    return 0
  }
  const program = allApplets.has(name) ? computer.program(name === 'sh' ? 'ash' : name) : undefined
  if (!program) {
    const isApplet = allApplets.has(name)
    const gap = refusedGap('program', name, "Kubarium doesn't simulate this applet")
    yield* errors.write(`${name}: ${isApplet ? computer.recordGap(gap) : 'applet not found'}\n`)
    return isApplet ? 126 : 127
  }
  return yield* process.exec({ program, args: appletArgs, variables, files, input, output, errors })
}
