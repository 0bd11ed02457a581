// KUBARIUM_ALL_CHALLENGES=1 plays every challenge, and KUBARIUM_SEED picks the other seed.
import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { courses } from '#teaching/lessons/catalog'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { planMoves } from '#teaching/lessons/play/commands'
import { checkWithSeed, recordAttempt } from './other-engine'
import { parseValidLesson } from './student'
import type { SimulatedUser } from './user'

const sample = ['drain-never-ends', 'pending-without-events', 'stuck-in-init']
const challenges = courses
  .flatMap(({ id, lessons }) => (id === 'fix-it' ? lessons : []))
  .filter(({ id }) => process.env.KUBARIUM_ALL_CHALLENGES || sample.includes(id))

/** Types a solution's command as a learner would: with literal names, and after logging in. */
async function typeLiterally(user: SimulatedUser, command: string): Promise<void> {
  let line = command
    .replaceAll('\\\n', '')
    .replace(/(?<=delete) (pods -l .*)/, ' $(kubectl get $1 -o name)')
  for (const [whole, inner = ''] of line.matchAll(/\$\((kubectl .*?)\)/g)) {
    line = line.replace(whole, (await user.output(inner)).replaceAll('\n', ' '))
  }
  const [, machine, remote] = /^ssh (\S+) (.*)$/.exec(line) ?? []
  await (machine && remote ? user.runOverSsh(machine, remote) : user.run(line))
}

it.each(challenges)('verifies a solution of $id on a changed engine', async ({ loadText }) => {
  const lesson = parseValidLesson(await loadText())
  let podName = ''
  const run = await recordAttempt(lesson, async (user, session) => {
    const pods = (await session.objects(['Pod'])) as readonly Pod[]
    const { metadata, spec, status } = pods.find((pod) => pod.metadata.name.startsWith('web-'))!
    podName = metadata.name
    await user.run(`kubectl annotate pod ${podName} seen=yes --request-timeout=5s`)
    if (status.podIP) await user.runOverSsh(spec.nodeName!, `curl -m 2 ${status.podIP}`)
    for (const { command } of planMoves(solutionMoves(lesson.steps[0]!), '')) {
      await (command.type === 'typeLine'
        ? typeLiterally(user, command.line)
        : user.command(command))
    }
    await user.command({ type: 'awaitStep', within: '10m' })
  })
  const { reason, scores, runs } = await checkWithSeed(
    lesson,
    Number(process.env.KUBARIUM_SEED ?? 2),
    run,
  )
  expect(reason).toBeUndefined()
  expect(scores?.steps).toEqual(['done'])
  expect(JSON.stringify(runs[0]?.run.inputs)).not.toContain(podName)
})
