import type { Status } from '#engine/api/generated/meta-v1'
import { splitKey } from '#engine/api/object'
import type { Connection, ConnectionFrame, PodStream, TextToEdit } from '#engine/client/connection'
import type { ApiRequest } from '#engine/client/request'
import { shellPath } from '#engine/lab/lab'
import { recordTerminalInput } from '../../session/downloads/consent-state'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { workshopProgressOf } from '../../session/teaching/open-workshop'
import { hiddenReasonName, spoilersOf } from '../../session/teaching/spoilers'
import { pointedAtStore } from '../../session/view/pointed-at'
import { clearListings, showListing } from './listings'
import type { ShellContainer } from './shell-state'

interface ShellCallbacks {
  /** In a workshop, whether the shell starts where the last one is, whichever page is open. */
  readonly keepsDirectory?: boolean
  write(bytes: Uint8Array): void
  /**
   * Called when the program switches between raw mode, which takes each key as typed, and line
   * mode.
   */
  onMode?(isRaw: boolean): void
  /** Called when a program opens a text in the editor and waits for the user to finish editing. */
  onEdit?(edit: TextToEdit): void
  /**
   * Called when a program stops waiting for the user to edit the text that it opened with `onEdit`.
   */
  onEditOver?(id: number): void
  onEnd(reason: string): void
}

/**
 * Returns the `kubectl exec` command line that opens the same shell from the user's own terminal.
 */
export function execLine({ pod, container }: ShellContainer): string {
  const { namespace, name } = splitKey(pod)
  return `kubectl exec -it -n ${namespace} ${name} -c ${container} -- sh`
}

const openedShellsOf = perSession(() => ({ count: 0 }))

/** A workshop's shells, and an exam's first one after a reload, continue where the last one was. */
function resumeQuery(session: Session): ApiRequest['query'] {
  const isFirst = ++openedShellsOf(session).count === 1
  const isExam = lessonTabStore(session.page).getState().examView === 'screen'
  return (isFirst && isExam) || workshopProgressOf(session.page) ? { resume: 'true' } : {}
}

function requestFor(
  session: Session,
  target: ShellContainer | undefined,
  own: ApiRequest['query'],
): ApiRequest {
  const query = { stdin: 'true', stdout: 'true', tty: 'true' }
  if (!target)
    return { method: 'POST', path: shellPath, query: { ...query, ...own, ...resumeQuery(session) } }
  const { namespace, name } = splitKey(target.pod)
  return {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/pods/${name}/exec`,
    query: { ...query, container: target.container },
    command: ['sh'],
  }
}

let shellCount = 0

/**
 * A connection to a shell: in a container, as `kubectl exec -it` opens it, or on the user's
 * simulated computer.
 */
export class ShellConnection {
  /** The source of the next input. A script may read the diagnosis while explanations are hidden. */
  typist: 'user' | 'script' = 'user'
  /** Unique on the page. */
  readonly name: string
  readonly #connection: Connection
  readonly #callbacks: ShellCallbacks
  readonly #encoder = new TextEncoder()
  readonly #session: Session
  /** Identifies the shell in completion requests to the engine. */
  readonly #shell: ShellContainer | { readonly shell: string }

  constructor(session: Session, target: ShellContainer | undefined, callbacks: ShellCallbacks) {
    this.#callbacks = callbacks
    this.#session = session
    shellCount += 1
    const shell = `shell-${shellCount}`
    this.name = shell
    this.#shell = target ?? { shell }
    const directory = !callbacks.keepsDirectory && workshopProgressOf(session.page)?.startDirectory
    const request = requestFor(session, target, { shell, ...(directory && { directory }) })
    this.#connection = session.engine.transport.connect(request, (frame) =>
      this.#handleFrame(frame),
    )
  }

  /** Requests the completions for the end of the line from the shell. */
  async complete(line: string): Promise<{ from: number; words: readonly string[] }> {
    const request = { kind: 'completion', line, ...this.#shell } as const
    const found = await this.#session.engine.lab.inspect(request).catch(() => undefined)
    return found?.kind === 'completion' ? found : { from: line.length, words: [] }
  }

  sendInput(text: string): void {
    // A workshop also types without a click, which mustn't count as the user's consent to downloads.
    if (this.typist === 'user' || !workshopProgressOf(this.#session.page))
      recordTerminalInput(this.#session)
    if (text.includes('\r')) clearListings(this.#session)
    const bytes = Array.from(this.#encoder.encode(text), (byte) => String.fromCharCode(byte))
    const isUserAtWorkstation = this.typist === 'user' && 'shell' in this.#shell
    const hiddenReason = isUserAtWorkstation && hiddenReasonName(spoilersOf(this.#session.page))
    this.#connection.send({
      type: 'bytes',
      channel: 0,
      bytes: bytes.join(''),
      ...(hiddenReason && { hiddenReason }),
    })
  }

  /**
   * Sends an edited text back to the waiting program. Undefined means that the user discarded the
   * edit.
   */
  finishEdit(id: number, text: string | undefined): void {
    this.#connection.send({ type: 'edited', id, ...(text === undefined ? {} : { text }) })
  }

  resize(columns: number, rows: number): void {
    this.#connection.send({ type: 'resize', columns, rows })
  }

  close(): void {
    this.#setStreams([])
    this.#connection.send({ type: 'hangUp' })
  }

  #setStreams(own: readonly PodStream[]): void {
    pointedAtStore(this.#session).setState(({ streams }) => ({
      streams: { ...streams, [this.name]: own },
    }))
  }

  #handleFrame(frame: ConnectionFrame): void {
    if (frame.type === 'bytes') this.#callbacks.write(toByteArray(frame.bytes))
    else if (frame.type === 'mode') this.#callbacks.onMode?.(frame.isRaw)
    else if (frame.type === 'edit') this.#callbacks.onEdit?.(frame.edit)
    else if (frame.type === 'editOver') this.#callbacks.onEditOver?.(frame.id)
    else if (frame.type === 'listing') showListing(this.#session, frame.listing)
    else if (frame.type === 'streams') this.#setStreams(frame.streams)
    else if (frame.type === 'open' && 'pod' in this.#shell)
      this.#setStreams([{ command: 'exec', pod: this.#shell.pod }])
    else if (frame.type === 'done') {
      this.#setStreams([])
      this.#callbacks.onEnd(endText(frame.response.body as Status | string))
    }
  }
}

/**
 * Converts a byte string to an array with a plain loop, because `Uint8Array.from` is too slow for
 * megabytes of output.
 */
function toByteArray(bytes: string): Uint8Array {
  const array = new Uint8Array(bytes.length)
  for (let index = 0; index < bytes.length; index += 1) array[index] = bytes.charCodeAt(index)
  return array
}

function endText(body: Status | string): string {
  if (typeof body === 'string') return body
  if (body.status === 'Success' || body.code === 0) return 'The shell has ended.'
  const cause = body.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message
  const code = cause ?? (body.status ? undefined : body.code)
  return code ? `The shell has ended with exit code ${code}.` : (body.message ?? 'Disconnected')
}
