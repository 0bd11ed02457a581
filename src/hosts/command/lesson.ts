import { UsageError } from './command-line'

/** Runs a subcommand of `kubarium lesson`. Relative paths in `args` are resolved against `cwd`. */
type Subcommand = (args: readonly string[], cwd: string) => Promise<void>

const subcommands: ReadonlyMap<string, () => Promise<Subcommand>> = new Map([
  ['test', async () => (await import('./lesson-test')).testLessonFiles],
  ['check', async () => (await import('./lesson-check')).checkResultFiles],
])

/** Runs `kubarium lesson`. */
export async function lessonCommand(args: readonly string[], cwd: string): Promise<void> {
  const [name = '', ...rest] = args
  const load = subcommands.get(name)
  if (load) return (await load())(rest, cwd)
  const lead = name === '' ? 'lesson needs a command' : `no command "lesson ${name}"`
  throw new UsageError(`${lead}: use ${[...subcommands.keys()].join(' or ')}`)
}
