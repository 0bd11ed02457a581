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
 * Records a gap, logs its notice, records it for the captions, and shows it on the page until the
 * process ends. A process reports each notice once. Does nothing if `gap` is undefined.
 */
export function reportNotice(
  env: ProcessEnv,
  gap: Gap | undefined,
  formatLine = (notice: string) => `W flags.go:64] ${notice}`,
): void {
  if (!gap) return
  const { machine, process } = env.self
  const notice = recordComponentGap(env, gap)
  const earlier = noticesOf(env.host, process) ?? []
  if (earlier.includes(notice)) return
  env.note('program.output', formatLine(notice))
  env.host.provide(serviceName(process), [...earlier, notice])
  const text = "ignored a setting that Kubarium doesn't simulate"
  env.causes.add({ actor: process, verb: 'notice', machine, text, detail: notice })
}
