import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { randomStream } from '#engine/sim/random'
import { countVotes } from '#teaching/live-class/room'
import type { Poll } from '#teaching/live-class/state'
import { eventually, TestRelay } from './test-relay'

const firstSeed = Number(process.env.KUBARIUM_SEED ?? 1)
const seeds = Array.from(
  { length: Number(process.env.KUBARIUM_CASES ?? 2) },
  (_, n) => firstSeed + n,
)
const names = ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo']
const poll: Poll = {
  id: 'p',
  step: 's',
  question: '?',
  choices: ['a', 'b', 'c'],
  isSecondRound: false,
}

it.each(seeds)('CL9 CL10 hold after the random faults of seed %i', async (seed) => {
  const random = randomStream(seed, 'faults')
  const relay = await TestRelay.start()
  const opened = new Map(names.map((name) => [name, [] as string[]]))
  const loadStudent = (name: string) =>
    relay.loadStudent(name, {
      readFile: async () => '',
      open: async (text) => void opened.get(name)?.push(text),
    })
  let destination = 0
  const loadTeacher = () => {
    const client = relay.loadTeacher()
    client.setBoard({ poll })
    client.bring({ id: `${destination}`, title: 'There' }, `${destination}`)
    return client
  }
  let teacher = loadTeacher()
  const students = new Map(names.map((name) => [name, loadStudent(name)]))
  /** What each student did last, recorded apart from the clients. */
  const expected = new Map(
    names.map((name) => [
      name,
      { name, needsHelp: false, choice: undefined as number | undefined },
    ]),
  )

  const vote = (name: string) => {
    if (!students.get(name)!.store.getState().board.poll) return
    expected.get(name)!.choice = random.below(3)
    students.get(name)!.vote(expected.get(name)!.choice!)
  }
  const actions: readonly ((name: string) => unknown)[] = [
    vote,
    vote,
    (name) => {
      const student = expected.get(name)!
      student.needsHelp = !student.needsHelp
      students.get(name)!.update({ needsHelp: student.needsHelp })
    },
    (name) => {
      students.get(name)!.close()
      students.set(name, loadStudent(name))
    },
    () => [...relay.connections][random.below(names.length)]?.destroy(),
    () => {
      teacher.close()
      teacher = loadTeacher()
    },
    () => teacher.bring({ id: `${++destination}`, title: 'There' }, `${destination}`),
    () => (random.below(3) === 0 ? relay.kill() : relay.restart()),
  ]
  for (let step = 0; step < 150; step++) {
    await actions[random.below(actions.length)]!(names[random.below(names.length)]!)
    await sleep(random.below(20))
  }
  if (relay.isKilled) await relay.restart()

  const room = () => teacher.store.getState().room
  const view = () =>
    room()
      .students.map(({ isOnline, state: { name, needsHelp, vote } }) =>
        isOnline ? { name, needsHelp, choice: vote?.choice } : { name },
      )
      .sort((a, b) => (a.name < b.name ? -1 : 1))
  await eventually(view).toEqual([...expected.values()])
  const choices = [...expected.values()].map(({ choice }) => choice)
  expect(countVotes(room(), poll)).toEqual(
    [0, 1, 2].map((one) => choices.filter((choice) => choice === one).length),
  )
  for (const texts of opened.values()) {
    await eventually(() => texts.at(-1)).toBe(`${destination}`)
    expect(texts).toEqual([...new Set(texts)])
  }
})
