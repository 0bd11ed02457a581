import type { Pod } from '../../../api/generated/core-v1'
import { strategyFor } from '../../../api/kinds/registry'
import { fieldErrorText } from '../../../api/machinery/field'
import { decodeBody } from '../../../api/schema/decode'
import { podReferences } from '../../../api/workloads/pod-references'
import type { ProcessEnv } from '../../../sim/process'
import type { Future } from '../../../sim/task'
import { type Bytes, textOf } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { parseYaml } from '../../../std/yaml-text'
import { machineFilesIfUsed, nextChange } from '../../../userland/files/machine-files'
import type { Directory } from '../../../userland/files/node'
import { root } from '../../../userland/files/user'
import { withParseCache } from '../parse-cache'
import { staticPod } from './static-pods'

const noEntries: Directory['entries'] = new Map()

interface Manifest {
  readonly content: Bytes
  /** The pod that the manifest defines. Undefined if the file is invalid. */
  readonly pod?: Pod
  /** Undefined if the file is valid. */
  readonly error?: string
}

/**
 * Reads static pods from the kubelet's `staticPodPath`, a directory with one pod manifest per file.
 * The kubelet's file source (`pkg/kubelet/config/file.go`).
 */
export class ManifestDirectory {
  readonly #env: ProcessEnv
  #manifests: ReadonlyMap<string, Manifest> = new Map()
  /** The kubelet's `staticPodPath`. Empty if none is configured. */
  readonly #directory: string
  /** The static pods, sorted by file name. The array is replaced only when a manifest changes. */
  pods: readonly Pod[] = []

  constructor(env: ProcessEnv, directory: string) {
    this.#directory = directory
    this.#env = env
  }

  /** Resolves at the next write in the manifest directory. */
  get nextChange(): Future<void> {
    return nextChange(this.#env, this.#directory)
  }

  /**
   * Resolves at the next write anywhere on the machine, which also covers creating, moving or
   * removing the manifest directory itself.
   */
  get nextWrite(): Future<void> {
    return nextChange(this.#env, '/')
  }

  get hasInvalidManifest(): boolean {
    return [...this.#manifests.values()].some(({ pod }) => !pod)
  }

  get invalidManifests(): readonly { path: string; error: string }[] {
    return [...this.#manifests].flatMap(([name, { error }]) =>
      error === undefined ? [] : { path: `${this.#directory}/${name}`, error },
    )
  }

  /** Rereads the manifests that have changed. Invalid manifests are logged again on every call. */
  refresh(): void {
    const files = machineFilesIfUsed(this.#env)?.for(root)
    const found = this.#directory ? files?.stat(this.#directory) : undefined
    const entries = found?.ok && found.value.type === 'folder' ? found.value.entries : noEntries
    if (this.#isUnchanged(entries)) return
    const manifests = new Map<string, Manifest>()
    let isSame = true
    for (const name of entries.keys()) {
      const file = files?.stat(`${this.#directory}/${name}`)
      if (name.startsWith('.') || !file?.ok || file.value.type !== 'file') continue
      const { content } = file.value
      const previous = this.#manifests.get(name)
      const isUnchanged = previous?.content === content && previous.pod !== undefined
      const manifest = isUnchanged ? previous : this.#read(name, content)
      manifests.set(name, manifest)
      if (!isUnchanged) isSame = false
    }
    if (isSame && manifests.size === this.#manifests.size) return
    this.#manifests = manifests
    const sorted = [...manifests].sort(([a], [b]) => (a < b ? -1 : 1))
    this.pods = sorted.flatMap(([, { pod }]) => pod ?? [])
  }

  /**
   * Whether the directory holds exactly the valid manifests that were read last time. This is the
   * fast path of nearly every refresh.
   */
  #isUnchanged(entries: Directory['entries']): boolean {
    if (entries.size !== this.#manifests.size) return false
    for (const [name, node] of entries) {
      const previous = this.#manifests.get(name)
      if (!previous?.pod || node.type !== 'file' || node.content !== previous.content) return false
    }
    return true
  }

  #read(name: string, content: Bytes): Manifest {
    const path = `${this.#directory}/${name}`
    const read = readManifest(path, textOf(content), this.#env.self.machine)
    if (typeof read !== 'string') return { content, pod: read }
    const values = `err=${goQuote(read)} path=${goQuote(path)}`
    const line = `E file.go:187] "Could not process manifest file" ${values}`
    this.#env.note('program.output', line)
    return { content, error: read }
  }
}

/** Parses a pod manifest. Returns the pod, or an error message. */
const parsePod = withParseCache((text): Pod | string => {
  const parsed = parseYaml(text)
  if (!parsed.ok) return parsed.error
  const kind = { group: '', version: 'v1', kind: 'Pod' }
  const decoded = decodeBody({ ...kind, body: parsed.value, fieldValidation: 'Ignore' })
  return decoded.ok ? (decoded.object as Pod) : (decoded.status.message ?? '')
})

/** Returns the static pod of a manifest file, defaulted and validated, or an error message. */
function readManifest(path: string, text: string, nodeName: string): Pod | string {
  const parsed = parsePod(text)
  if (typeof parsed === 'string')
    return `${path}: couldn't parse as pod(${parsed}), please check config file`
  const strategy = strategyFor('', 'pods', true)
  const pod = strategy.defaults(staticPod(parsed, nodeName)) as Pod
  const errors = strategy.validate(pod)
  if (errors.length > 0) return `invalid pod: [${errors.map(fieldErrorText).join(' ')}]`
  const [reference] = podReferences(pod)
  return reference ? `static pods may not reference ${reference.resource}` : pod
}
