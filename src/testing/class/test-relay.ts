// A relay on loopback, with scripted pages.
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { expect, onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import { ClassAdmission } from '#hosts/command/class/admission'
import { ClassCredentials } from '#hosts/command/class/credentials'
import { acceptSockets } from '#hosts/command/class/sockets'
import type { StudentMembership } from '#teaching/live-class/membership'
import { PROTOCOL_VERSION, RELAY_PATH } from '#teaching/live-class/messages'
import type { Room } from '#teaching/live-class/room'
import { type ClusterPage, StudentClient } from '#teaching/live-class/student-client'
import { TeacherClient } from '#teaching/live-class/teacher-client'

/** Polls until an assertion about `read` holds. The timeout only ends a test that hangs. */
export const eventually = <T>(read: () => T) => expect.poll(read, { interval: 10, timeout: 60_000 })

/** A connection that sends any text, and keeps all that it receives. */
export class RawPage {
  readonly socket: WebSocket
  readonly received: { readonly type: string; readonly [field: string]: unknown }[] = []
  closeCode: number | undefined

  constructor(socket: WebSocket) {
    this.socket = socket
    socket.on('message', (data) => this.received.push(JSON.parse(data.toString())))
    socket.on('error', () => {})
    socket.on('close', (code) => {
      this.closeCode = code
    })
  }

  send(message: object | string): void {
    this.socket.send(typeof message === 'string' ? message : JSON.stringify(message))
  }

  all(type: string) {
    return this.received.filter((message) => message.type === type)
  }

  /** Waits for the first message of a type. */
  async first(type: string) {
    await eventually(() => this.all(type)).not.toEqual([])
    return this.all(type)[0]!
  }

  async refusal(): Promise<unknown> {
    return (await this.first('refused')).reason
  }
}

export class TestRelay {
  readonly credentials = new ClassCredentials()
  readonly connections = new Set<Socket>()
  /** What the browsers have stored. */
  readonly memberships = new Map<string, StudentMembership>()
  isKilled = false
  #room: string | undefined
  #server: Server | undefined
  #port = 0
  #queuedBytesMax: number | undefined

  static async start(queuedBytesMax?: number): Promise<TestRelay> {
    const relay = new TestRelay()
    relay.#queuedBytesMax = queuedBytesMax
    await relay.restart()
    onTestFinished(() => relay.#server?.close() && relay.kill())
    return relay
  }

  /** Ends all connections, and loses all state. The port stays bound, so that no other test gets it. */
  kill(): void {
    this.isKilled = true
    this.#server?.removeAllListeners('upgrade').on('upgrade', (_, socket) => socket.destroy())
    for (const connection of this.connections) connection.destroy()
  }

  async restart(): Promise<void> {
    this.kill()
    if (!this.#server) {
      this.#server = createServer().on('connection', (connection) => {
        this.connections.add(connection.on('close', () => this.connections.delete(connection)))
      })
      await once(this.#server.listen(0, '127.0.0.1'), 'listening')
      this.#port = (this.#server.address() as AddressInfo).port
    }
    this.isKilled = false
    const urls = { localUrl: `http://${this.host}`, networkUrls: [] }
    const admission = new ClassAdmission(this.credentials, () => urls)
    acceptSockets(this.#server.removeAllListeners('upgrade'), admission, this.#queuedBytesMax)
  }

  get host(): string {
    return `127.0.0.1:${this.#port}`
  }

  openSocket = (options?: ConstructorParameters<typeof WebSocket>[2]) =>
    new WebSocket(`ws://${this.host}/${RELAY_PATH}`, [], options)

  /** Opens a connection, and sends `hello` with the current version unless it has its own. */
  async raw(hello: object): Promise<RawPage> {
    const page = new RawPage(this.openSocket())
    await once(page.socket, 'open')
    page.send({ version: PROTOCOL_VERSION, ...hello })
    return page
  }

  async rawStudent(key: string): Promise<RawPage> {
    const page = await this.raw({ type: 'join', code: this.credentials.code, key })
    await page.first('board')
    return page
  }

  /** Loads the teacher's page, with the room that an earlier one stored. */
  loadTeacher(): TeacherClient {
    const client = new TeacherClient({
      openSocket: this.openSocket,
      secret: this.credentials.secret,
      loadRoom: () => JSON.parse(this.#room ?? 'null'),
      saveRoom: (_, room: Room) => {
        this.#room = JSON.stringify(room)
      },
    })
    client.connect()
    onTestFinished(() => client.close())
    return client
  }

  /** Loads a student's page, with the membership that an earlier one stored. */
  loadStudent(name: string, playground?: ClusterPage): StudentClient {
    const fresh = { code: this.credentials.code, key: `key of ${name}`, name }
    const client = new StudentClient({
      openSocket: this.openSocket,
      membership: this.memberships.get(name) ?? fresh,
      save: (membership) => this.memberships.set(name, JSON.parse(JSON.stringify(membership))),
      playground,
    })
    client.connect()
    onTestFinished(() => client.close())
    return client
  }
}
