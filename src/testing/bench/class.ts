// A full class on loopback. The relay and the pages' real clients share this process.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { WebSocket } from 'ws'
import { ClassAdmission } from '#hosts/command/class/admission'
import { ClassCredentials } from '#hosts/command/class/credentials'
import { acceptSockets } from '#hosts/command/class/sockets'
import { RELAY_PATH } from '#teaching/live-class/messages'
import { countVotes } from '#teaching/live-class/room'
import { StudentClient } from '#teaching/live-class/student-client'
import { TeacherClient } from '#teaching/live-class/teacher-client'
import { type Measurement, sized } from './measurement'

const STUDENT_COUNT = sized(300, 3)
const ROUND_COUNT = sized(6, 1)
/** The votes of a round are spread over this time. One that takes this long again counts as lost. */
const ROUND_MS = 2000

export async function classLoad(): Promise<Measurement[]> {
  const credentials = new ClassCredentials()
  const { code, secret } = credentials
  const server = createServer().listen(0, '127.0.0.1')
  acceptSockets(server, new ClassAdmission(credentials, () => ({ localUrl: '', networkUrls: [] })))
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const openSocket = () => new WebSocket(`ws://127.0.0.1:${port}/${RELAY_PATH}`)
  const teacher = new TeacherClient({ openSocket, secret, loadRoom() {}, saveRoom() {} })
  const students = Array.from({ length: STUDENT_COUNT }, (_, index) => {
    const membership = { code, key: `${index}`, name: `${index}` }
    return new StudentClient({ openSocket, membership, save() {} })
  })
  for (const client of [teacher, ...students]) client.connect()
  const sentAtMs = new Map<string, number>()
  const delaysMs: number[] = []
  teacher.store.subscribe(({ room }) => {
    for (const { state } of room.students) {
      const key = `${state.name} ${state.vote?.poll}`
      const delayMs = performance.now() - (sentAtMs.get(key) ?? 0)
      if (sentAtMs.delete(key)) delaysMs.push(delayMs)
    }
  })
  let lost = 0
  for (let round = 0; round < ROUND_COUNT; round++) {
    const poll = { id: `${round}`, step: '', question: '', choices: ['A'], isSecondRound: false }
    teacher.setBoard({ poll })
    while (students.some(({ store }) => store.getState().board.poll?.id !== poll.id))
      await sleep(10)
    for (const [index, student] of students.entries()) {
      sentAtMs.set(`${index} ${poll.id}`, performance.now())
      student.vote(0)
      await sleep(ROUND_MS / STUDENT_COUNT)
    }
    await sleep(ROUND_MS)
    lost += STUDENT_COUNT - countVotes(teacher.store.getState().room, poll)[0]!
  }
  const slowMs = delaysMs.sort((a, b) => a - b)[Math.floor(0.95 * delaysMs.length)]!
  return [
    { name: 'class-vote-p95', value: Math.round(slowMs), unit: 'ms' },
    { name: 'class-votes-lost', value: lost, unit: 'votes' },
  ]
}
