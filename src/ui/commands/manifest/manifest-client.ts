import type { ProviderName } from '#engine/lab/spec/spec'
import type { App, Plan } from '#manifest/additions/addition'
import { loadSchema } from '#manifest/parse/kubernetes-schema'
import type { ParsedManifest, TextRange } from '#manifest/parse/parse-manifest'
import type {
  AnnotatedManifest,
  FieldRef,
  ManifestQuery,
  ManifestReply,
  ManifestRequest,
  ManifestResults,
  ReviewedDocument,
  TextWriteRequest,
  TextWriteResult,
  TriedPlan,
} from '#manifest/protocol'
import type { FormatResult } from '#manifest/write/format-manifest'
import { startWorker } from '#page-loader/workers'
import workerUrl from './manifest.worker?worker&url'

const TIMEOUT_MS = 15_000
const TIMEOUT_MESSAGE = "Couldn't read the manifest in time. Nothing was changed. Try again."

/**
 * Parses and formats YAML in a Web Worker, so that no input can freeze the page. A worker that
 * times out is replaced.
 */
export class ManifestClient {
  #worker: Promise<Worker> | undefined
  /** Undefined until `#worker` has resolved. With it, a request leaves before the page's next render. */
  #started: Worker | undefined
  #hasSchema = false
  #nextId = 1
  readonly #pending = new Map<number, (result: ManifestReply['result'] | undefined) => void>()

  async parse(text: string): Promise<ParsedManifest> {
    const result = await this.#send<'parse'>({ type: 'parse', text })
    return result ?? { documents: [], errors: [{ message: TIMEOUT_MESSAGE }] }
  }

  async locate(fields: readonly FieldRef[]): Promise<readonly (TextRange | undefined)[]> {
    if (fields.length === 0) return []
    return (await this.#send<'locate'>({ type: 'locate', fields })) ?? []
  }

  async format(text: string): Promise<FormatResult> {
    const result = await this.#send<'format'>({ type: 'format', text })
    return result ?? { ok: false, errors: [{ message: TIMEOUT_MESSAGE }] }
  }

  /**
   * Returns the notes on a manifest and its objects. Both are empty if the manifest can't be
   * parsed.
   */
  async notes(text: string, provider: ProviderName): Promise<AnnotatedManifest> {
    const hasProvider = provider !== 'none'
    return (
      (await this.#send<'notes'>({ type: 'notes', text, hasProvider })) ?? {
        notes: [],
        objects: [],
      }
    )
  }

  /** Finds a text's slips with their repairs, and suggests values. Empty if the worker fails. */
  async review(text: string): Promise<readonly ReviewedDocument[]> {
    // The page has loaded the schema already, and a worker would need a chunk of its own.
    const loaded = await loadSchema()
    const schema = this.#hasSchema ? undefined : loaded
    this.#hasSchema = true
    return (await this.#send<'review'>({ type: 'review', text, schema })) ?? []
  }

  /** Tries an addition with the API server's rules. Undefined if the worker fails. */
  tryPlan(app: App, plan: Plan): Promise<TriedPlan | undefined> {
    return this.#send<'try'>({ type: 'try', app, plan })
  }

  /** Writes a plan into a text. */
  write(request: TextWriteRequest): Promise<TextWriteResult> {
    return this.#send<'write'>({ type: 'write', request })
  }

  /**
   * Serializes each value as YAML. If the worker fails, each result is a YAML comment with an error
   * message.
   */
  async toYaml(values: readonly unknown[]): Promise<readonly string[]> {
    const result = await this.#send<'yaml'>({ type: 'yaml', values })
    return result ?? values.map(() => "# This couldn't be written as YAML.\n")
  }

  close(): void {
    void this.#worker?.then((worker) => worker.terminate())
    this.#worker = undefined
    this.#started = undefined
    this.#hasSchema = false
    for (const settle of this.#pending.values()) settle(undefined)
    this.#pending.clear()
  }

  async #send<T extends ManifestQuery['type']>(
    query: ManifestQuery & { readonly type: T },
  ): Promise<ManifestResults[T] | undefined> {
    this.#worker ??= this.#startWorker()
    const starting = this.#worker
    // The timeout begins once the worker's script has arrived.
    const worker = this.#started ?? (await starting)
    if (this.#worker !== starting) return undefined
    this.#started = worker
    const id = this.#nextId
    this.#nextId += 1
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.close(), TIMEOUT_MS)
      this.#pending.set(id, (result) => {
        clearTimeout(timer)
        resolve(result as ManifestResults[T] | undefined)
      })
      const request: ManifestRequest = { id, query }
      worker.postMessage(request)
    })
  }

  async #startWorker(): Promise<Worker> {
    const worker = await startWorker(workerUrl, 'manifest')
    worker.onmessage = (event: MessageEvent<ManifestReply>) => {
      this.#pending.get(event.data.id)?.(event.data.result)
      this.#pending.delete(event.data.id)
    }
    worker.onerror = () => this.close()
    return worker
  }
}
