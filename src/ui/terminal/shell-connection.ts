import type { Status } from '../../api/generated/meta-v1'
import { splitKey } from '../../api/object'
import type { Connection, ConnectionFrame, TextToEdit } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import { shellPath } from '../../lab/lab'
import type { ShellContainer } from '../commands/shell-state'
import type { Session } from '../session/session'
import type { Completion } from './line-editor'

interface Hearer {
  write(bytes: Uint8Array): void
  /** Each key is wanted as it is typed, or whole lines again. */
  onMode(isRaw: boolean): void
  /** A program waits until somebody has edited a text. */
  onEdit(edit: TextToEdit): void
  onEditOver(id: number): void
  onEnd(why: string): void
}

/** The words that a person types in their own terminal for the same. */
export function execLine({ pod, container }: ShellContainer): string {
  const { namespace, name } = splitKey(pod)
  const where = namespace === 'default' ? '' : `-n ${namespace} `
  return `kubectl exec -it ${where}${name} -c ${container} -- sh`
}

function requestFor(place: ShellContainer | undefined, shell: string): ApiRequest {
  const query = { stdin: 'true', stdout: 'true', tty: 'true' }
  if (!place) return { method: 'POST', path: shellPath, query: { ...query, shell } }
  const { namespace, name } = splitKey(place.pod)
  return {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/pods/${name}/exec`,
    query: { ...query, container: place.container },
    command: ['sh'],
  }
}

let opened = 0

/** A shell in a container, as `kubectl exec -it` opens it, or on the user's own computer. */
export class ShellConnection {
  readonly #connection: Connection
  readonly #hearer: Hearer
  readonly #encoder = new TextEncoder()
  readonly #session: Session
  /** As the engine knows the shell. */
  readonly #shell: ShellContainer | { readonly shell: string }

  constructor(session: Session, place: ShellContainer | undefined, hearer: Hearer) {
    this.#hearer = hearer
    this.#session = session
    opened += 1
    const shell = `shell-${opened}`
    this.#shell = place ?? { shell }
    const request = requestFor(place, shell)
    this.#connection = session.engine.transport.connect(request, (frame) => this.#hear(frame))
  }

  /** What may stand at the end of the line; the shell itself is asked. */
  async complete(line: string): Promise<Completion> {
    const request = { kind: 'completion', line, ...this.#shell } as const
    const found = await this.#session.engine.lab.inspect(request).catch(() => undefined)
    return found?.kind === 'completion' ? found : { from: line.length, words: [] }
  }

  type(text: string): void {
    const bytes = Array.from(this.#encoder.encode(text), (byte) => String.fromCharCode(byte))
    this.#connection.send({ type: 'bytes', channel: 0, bytes: bytes.join('') })
  }

  /** Gives an edited text back; undefined: it was given up. */
  edited(id: number, text: string | undefined): void {
    this.#connection.send({ type: 'edited', id, ...(text === undefined ? {} : { text }) })
  }

  resize(columns: number, rows: number): void {
    this.#connection.send({ type: 'resize', columns, rows })
  }

  close(): void {
    this.#connection.send({ type: 'hangUp' })
  }

  #hear(frame: ConnectionFrame): void {
    if (frame.type === 'bytes') this.#hearer.write(toByteArray(frame.bytes))
    else if (frame.type === 'mode') this.#hearer.onMode(frame.isRaw)
    else if (frame.type === 'edit') this.#hearer.onEdit(frame.edit)
    else if (frame.type === 'editOver') this.#hearer.onEditOver(frame.id)
    else if (frame.type === 'done') {
      this.#hearer.onEnd(endText(frame.response.body as Status | string))
    }
  }
}

/** A plain loop, because `Uint8Array.from` is too slow for megabytes of output. */
function toByteArray(bytes: string): Uint8Array {
  const array = new Uint8Array(bytes.length)
  for (let at = 0; at < bytes.length; at += 1) array[at] = bytes.charCodeAt(at)
  return array
}

function endText(body: Status | string): string {
  if (typeof body === 'string') return body
  if (body.status === 'Success' || body.code === 0) return 'The shell has ended.'
  const cause = body.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message
  const code = cause ?? (body.status ? undefined : body.code)
  return code ? `The shell has ended with exit code ${code}.` : (body.message ?? 'Disconnected')
}
