// Kubarium's own warnings about a process, such as a flag that isn't simulated.
import type { Gap } from '../std/gap'
import type { MachineHost, ProcessEnv } from './process'

const serviceName = (process: string) => `notices of ${process}`

/** Returns the notices of a running process. Undefined if it has none. */
export const noticesOf = (host: Pick<MachineHost, 'find'>, process: string) =>
  host.find<readonly string[]>(serviceName(process))

/** Records a gap that a component has reached, and returns the notice for its log or its Event. */
export const recordComponentGap = (env: Pick<ProcessEnv, 'causes' | 'self'>, gap: Gap): string =>
  env.causes.gaps.add(gap, { machine: env.self.machine })

/**
 * Logs a notice as `line`, records it for the captions, and shows it on the page until the process
 * ends. Does nothing if `notice` is undefined or has been reported.
 */
export function reportNotice(
  env: ProcessEnv,
  notice: string | undefined,
  line = `W flags.go:64] ${notice}`,
): void {
  const { machine, process } = env.self
  const earlier = noticesOf(env.host, process) ?? []
  if (notice === undefined || earlier.includes(notice)) return
  env.note('program.output', line)
  env.host.provide(serviceName(process), [...earlier, notice])
  const text = "ignored a setting that Kubarium doesn't simulate"
  env.causes.add({ actor: process, verb: 'notice', machine, text, detail: notice })
}
