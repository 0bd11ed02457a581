// Reads the manifests that `-f` names, like cli-runtime's `Builder.FilenameParam` and
// `StreamVisitor`.

import { parseDocumentStream } from '../../api/machinery/documents'
import { listItems } from '../../api/machinery/list-items'
import type { KubeObject } from '../../api/object'
import { decodeValue, jsonType } from '../../api/schema/decode-value'
import { structOfKind } from '../../api/schema/schema'
import type { Task } from '../../sim/task'
import { type Bytes, textOf } from '../../std/bytes'
import { errorText } from '../../userland/files/errno'
import type { UserFiles } from '../../userland/files/file-system'
import { readAll, readPath } from '../../userland/shell/streams'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { throwAll } from './failure'
import { isUrl, readManifestUrl } from './manifest-url'

/** An object read from a manifest, with its source for error messages. */
export interface ManifestObject {
  readonly object: KubeObject
  /** The manifest's path, such as `web.yaml`, or `STDIN`. */
  readonly source: string
  /** Its position among all objects of `-f`, including invalid ones. Undefined for other sources. */
  readonly index?: number
}

const extensions = /\.(json|yaml|yml)$/

/**
 * Reads the objects from the `-f` paths: files, directories, URLs, or `-` for stdin. Lists are flattened.
 * Parse errors are deferred to the end of the command, or thrown immediately if no object could be
 * read.
 */
export function* readManifests(
  call: Call,
  paths: readonly string[],
  isRecursive = false,
): Task<readonly ManifestObject[]> {
  const manifestObjects: ManifestObject[] = []
  const failures: CliFailure[] = []
  const isMissing = (path: string) => path !== '-' && !isUrl(path) && !call.env.files.exists(path)
  throwAll(
    paths.filter(isMissing).map((path) => new CliFailure(`the path "${path}" does not exist`)),
  )
  let total = 0
  const addObjects = (bytes: Bytes, source: string) => {
    const { objects, count, failure } = parseObjects(decodeWithBom(bytes), source)
    const first = total
    total += count
    manifestObjects.push(...objects.map((object, at) => ({ ...object, index: first + at })))
    if (!failure) return
    failures.push(failure)
    const { message } = failure
    call.env.onOutcome?.({ index: first + objects.length, failure: { message } })
  }
  for (const path of paths) {
    if (path === '-') addObjects(yield* readAll(call.env.input), 'STDIN')
    else if (isUrl(path)) addObjects(yield* readManifestUrl(call, path), path)
    else {
      const found = filesAt(call.env.files, path, isRecursive)
      if (found.length === 0) {
        throw new CliFailure(
          `error reading [${path}]: recognized file extensions are [.json .yaml .yml]`,
        )
      }
      for (const file of found) {
        const read = yield* readPath(call.env.files, file)
        if (!read.ok) throw new CliFailure(`open ${file}: ${errorText(read.error).toLowerCase()}`)
        addObjects(read.value, file)
      }
    }
  }
  if (manifestObjects.length === 0) throwAll(failures)
  call.deferredFailures.push(...failures)
  return manifestObjects
}

/** Lists the files that `-f PATH` reads, in order. */
export function filesAt(files: UserFiles, path: string, isRecursive: boolean): string[] {
  const found = files.stat(path)
  if (!found.ok) return []
  if (found.value.type !== 'folder') return [path]
  const names = files.list(path)
  return (names.ok ? names.value : []).flatMap((name) => {
    const entry = `${path.replace(/\/$/, '')}/${name}`
    const node = files.stat(entry)
    const isDirectory = node.ok && node.value.type === 'folder'
    const isRead = isDirectory ? isRecursive : extensions.test(name)
    return isRead ? filesAt(files, entry, isRecursive) : []
  })
}

/**
 * Decodes a file as UTF-16 if it starts with a UTF-16 byte order mark, which some Windows editors
 * write, and as UTF-8 otherwise.
 */
function decodeWithBom(bytes: Bytes): string {
  const low = bytes.startsWith('\xff\xfe') ? 0 : 1
  if (low === 1 && !bytes.startsWith('\xfe\xff')) return textOf(bytes.replace(/^\xef\xbb\xbf/, ''))
  const pairs = bytes.slice(2).match(/[\s\S]{2}/g) ?? []
  return pairs
    .map((pair) => String.fromCharCode(pair.charCodeAt(low) + 256 * pair.charCodeAt(1 - low)))
    .join('')
}

/** Parses the objects in a YAML or JSON string. Throws at the first invalid document. */
export function objectsInManifest(text: string, source: string): readonly ManifestObject[] {
  const { objects, failure } = parseObjects(text, source)
  if (failure) throw failure
  return objects
}

interface ParseResult {
  readonly objects: readonly ManifestObject[]
  /** The number of objects in the text, including those from `failure` on. */
  readonly count: number
  /** The error at which parsing stopped. Undefined if all documents are valid. */
  readonly failure?: CliFailure
}

function parseObjects(text: string, source: string): ParseResult {
  const { values, error } = parseDocumentStream(text)
  const objects: ManifestObject[] = []
  const all = values.flatMap(flattenList)
  const count = all.length
  try {
    for (const object of all) objects.push({ object: requireValidObject(object, source), source })
  } catch (failure) {
    if (failure instanceof CliFailure) return { objects, count, failure }
    throw failure
  }
  if (error === undefined) return { objects, count }
  return { objects, count: count + 1, failure: new CliFailure(`error parsing ${source}: ${error}`) }
}

function flattenList(value: unknown): readonly KubeObject[] {
  return listItems(value)?.flatMap(flattenList) ?? [value as KubeObject]
}

function requireValidObject(object: KubeObject, source: string): KubeObject {
  if (typeof object !== 'object' || object === null || Array.isArray(object)) {
    throw new CliFailure(
      `error validating "${source}": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false`,
    )
  }
  const missing = [
    ...(object.apiVersion ? [] : ['apiVersion not set']),
    ...(object.kind ? [] : ['kind not set']),
  ]
  if (missing.length === 0) {
    const decodeError = validateMetadata(object)
    if (decodeError === undefined) return object
    throw new CliFailure(`unable to decode "${source}": ${decodeError}`)
  }
  const list = missing.length > 1 ? `[${missing.join(', ')}]` : missing[0]
  throw new CliFailure(
    `error validating "${source}": error validating data: ${list}; if you choose to ignore these errors, turn validation off with --validate=false`,
  )
}

/**
 * Returns the error from decoding an object's metadata, or undefined if it is valid. kubectl
 * decodes only the metadata, and leaves all other fields to the API server.
 */
function validateMetadata({ metadata }: KubeObject): string | undefined {
  const type = jsonType(metadata)
  if (type !== 'null' && type !== 'object') {
    return `json: cannot unmarshal ${type} into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta`
  }
  return decodeValue(structOfKind('', 'v1', 'Namespace')!, { metadata }).error
}
