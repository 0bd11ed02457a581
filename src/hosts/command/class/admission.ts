// Decides from a connection's first message whether it is the teacher's, a student's, or refused.

import { isPlainObject } from '#engine/std/plain-object'
import { GUESSES_BURST, GUESSES_PER_SECOND } from '#teaching/live-class/limits'
import {
  asHello,
  type ClassInfo,
  type CloseReason,
  type Hello,
  PROTOCOL_VERSION,
  type ToStudent,
  type ToTeacher,
} from '#teaching/live-class/messages'
import type { ClassCredentials } from './credentials'
import { type Handlers, Relay, type RelayPeer } from './relay'
import { RelayTokenBucket } from './token-bucket'

type AnyPeer = RelayPeer<ToStudent | ToTeacher>

/** The most addresses whose wrong guesses are counted. The oldest is forgotten first. */
const ADDRESSES_MAX = 10_000

export type RelayUrls = Pick<ClassInfo, 'localUrl' | 'networkUrls'>

export class ClassAdmission {
  readonly #relay = new Relay()
  readonly #guesses = new Map<string, RelayTokenBucket>()
  readonly #credentials: ClassCredentials
  readonly #getUrls: () => RelayUrls

  constructor(credentials: ClassCredentials, getUrls: () => RelayUrls) {
    this.#credentials = credentials
    this.#getUrls = getUrls
  }

  admit(peer: AnyPeer, value: unknown, address: string): Handlers | CloseReason {
    // Another version's message may have other fields.
    const version = isPlainObject(value) ? value.version : undefined
    if (typeof version === 'number' && version !== PROTOCOL_VERSION) return 'version'
    const hello = asHello(value)
    if (!hello) return 'malformed'
    // Only a code is short enough to guess. A whole school may share the guesser's address, so the
    // limit never applies to a token or to the secret.
    if (hello.type === 'join' && this.#guesses.get(address)?.hasToken() === false) return 'guessing'
    const admitted = this.#verify(peer, hello)
    if (!admitted && hello.type === 'join') this.#countGuess(address)
    return admitted ?? 'credentials'
  }

  /** Undefined if the secret, the code or the token is wrong. */
  #verify(peer: AnyPeer, hello: Hello): Handlers | CloseReason | undefined {
    const credentials = this.#credentials
    const { classId, code } = credentials
    if (hello.type === 'teach') {
      if (!credentials.isSecret(hello.secret)) return undefined
      return this.#relay.addTeacher(peer, { classId, code, ...this.#getUrls() })
    }
    const id =
      hello.type === 'join'
        ? credentials.idForJoin(hello.code, hello.key)
        : credentials.idOfToken(hello.token)
    if (id === undefined) return undefined
    const token = credentials.tokenFor(id)
    return this.#relay.addStudent(peer, { type: 'welcome', classId, id, token })
  }

  #countGuess(address: string): void {
    const bucket =
      this.#guesses.get(address) ?? new RelayTokenBucket(GUESSES_BURST, GUESSES_PER_SECOND)
    bucket.take()
    this.#guesses.set(address, bucket)
    if (this.#guesses.size > ADDRESSES_MAX) this.#guesses.delete(this.#guesses.keys().next().value!)
  }
}
