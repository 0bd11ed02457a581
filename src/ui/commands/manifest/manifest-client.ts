import type { ProviderName } from '../../../lab/spec'
import type { Note } from './find-notes'
import type { Formatted } from './format-manifest'
import type { ManifestDocument, ParsedManifest, TextRange } from './parse-manifest'

export interface Place {
  readonly document: number
  readonly path: readonly (string | number)[]
}

/** A query for the manifest worker. `locate` refers to the text of the latest `parse`. */
export type Ask =
  | { readonly type: 'parse' | 'format'; readonly text: string }
  | { readonly type: 'notes'; readonly text: string; readonly hasProvider: boolean }
  | { readonly type: 'locate'; readonly places: readonly Place[] }
  | { readonly type: 'yaml'; readonly values: readonly unknown[] }

/** The notes and objects of a manifest, computed while the user types. */
export interface ReadText {
  readonly notes: readonly Note[]
  readonly objects: readonly ManifestDocument['value'][]
}

export interface Answers {
  readonly parse: ParsedManifest
  readonly locate: readonly (TextRange | undefined)[]
  readonly format: Formatted
  readonly notes: ReadText
  readonly yaml: readonly string[]
}

export interface ManifestRequest {
  readonly id: number
  readonly ask: Ask
}

export interface ManifestReply {
  readonly id: number
  readonly answer: Answers[Ask['type']]
}

const PATIENCE_MS = 15_000
const LOST = "Couldn't read the manifest in time. Nothing was changed. Try again."

/**
 * Parses and formats YAML in a Web Worker, so that no input can freeze the page. A worker that
 * times out is replaced.
 */
export class ManifestClient {
  #worker: Worker | undefined
  #next = 1
  readonly #waiting = new Map<number, (answer: ManifestReply['answer'] | undefined) => void>()

  async parse(text: string): Promise<ParsedManifest> {
    const answer = await this.#ask<'parse'>({ type: 'parse', text })
    return answer ?? { documents: [], faults: [{ message: LOST }] }
  }

  async locate(places: readonly Place[]): Promise<readonly (TextRange | undefined)[]> {
    if (places.length === 0) return []
    return (await this.#ask<'locate'>({ type: 'locate', places })) ?? []
  }

  async format(text: string): Promise<Formatted> {
    const answer = await this.#ask<'format'>({ type: 'format', text })
    return answer ?? { ok: false, faults: [{ message: LOST }] }
  }

  /**
   * Returns the notes on a manifest and its objects. Both are empty if the manifest can't be
   * parsed.
   */
  async notes(text: string, provider: ProviderName): Promise<ReadText> {
    const hasProvider = provider !== 'none'
    return (
      (await this.#ask<'notes'>({ type: 'notes', text, hasProvider })) ?? { notes: [], objects: [] }
    )
  }

  /**
   * Serializes each value as YAML. If the worker fails, each result is a YAML comment with an error
   * message.
   */
  async toYaml(values: readonly unknown[]): Promise<readonly string[]> {
    const answer = await this.#ask<'yaml'>({ type: 'yaml', values })
    return answer ?? values.map(() => "# This couldn't be written as YAML.\n")
  }

  close(): void {
    this.#worker?.terminate()
    this.#worker = undefined
    for (const settle of this.#waiting.values()) settle(undefined)
    this.#waiting.clear()
  }

  #ask<T extends Ask['type']>(ask: Ask & { readonly type: T }): Promise<Answers[T] | undefined> {
    const id = this.#next
    this.#next += 1
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.close(), PATIENCE_MS)
      this.#waiting.set(id, (answer) => {
        clearTimeout(timer)
        resolve(answer as Answers[T] | undefined)
      })
      const request: ManifestRequest = { id, ask }
      this.#started().postMessage(request)
    })
  }

  #started(): Worker {
    if (this.#worker) return this.#worker
    const worker = new Worker(new URL('./manifest.worker.ts', import.meta.url), { type: 'module' })
    worker.onmessage = (event: MessageEvent<ManifestReply>) => {
      this.#waiting.get(event.data.id)?.(event.data.answer)
      this.#waiting.delete(event.data.id)
    }
    worker.onerror = () => this.close()
    this.#worker = worker
    return worker
  }
}
