import type { ClusterSpec } from '#engine/lab/spec/spec'
import { FakeWallClock } from '#hosts/command/fake-wall-clock'
import { Engine } from '#hosts/worker/engine'
import { type BotOptions, testLesson } from '#teaching/lessons/bot/test-lesson'
import type { Problem } from '#teaching/lessons/format/lesson'

interface PlayListeners {
  onStepBegin?(engine: Engine): void
  onClose?(engine: Engine): void
}

/**
 * Plays a lesson as `kubarium lesson test --quick --seed 1` does, and returns its problems. Unlike
 * in that command, an exception in a simulated program stops the simulation, which is a problem.
 */
export async function playLesson(
  text: string,
  options: Partial<BotOptions> = {},
  { onStepBegin, onClose }: PlayListeners = {},
): Promise<readonly Problem[]> {
  const failures: Problem[] = []
  const onFailure = (message: string) =>
    failures.push({ line: 1, message: `The simulation stopped: ${message}` })
  const startCluster = (spec: ClusterSpec) => {
    const session = new Engine({ spec, speed: 0, onFailure })
    const command = session.command.bind(session)
    session.command = (commands) => {
      if (commands[0]?.type === 'beginStep') onStepBegin?.(session)
      return command(commands)
    }
    const close = () => {
      onClose?.(session)
      return session.close()
    }
    return { lab: session, clock: new FakeWallClock(session.driver), close }
  }
  const problems = await testLesson(text, { startCluster, seeds: [1], isQuick: true, ...options })
  return [...failures, ...problems]
}
