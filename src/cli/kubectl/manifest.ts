import { decodeValue, jsonType } from '../../api/machinery/decode-value'
import { structOfKind } from '../../api/machinery/schema'
import type { KubeObject } from '../../api/object'
import type { Task } from '../../sim/task'
import { type Bytes, textOf } from '../../userland/files/bytes'
import { readAll } from '../../userland/shell/streams'
import type { Call } from './call'
import { readDocuments } from './documents'
import { Failure, throwAll } from './failure'

/** An object from a file, and which: errors name it. */
export interface Written {
  readonly object: KubeObject
  /** `web.yaml`, or `STDIN`. */
  readonly source: string
}

const isUrl = (path: string) => /^https?:\/\//.test(path)
const extensions = /\.(json|yaml|yml)$/

/**
 * What `-f` names: files, folders, `-` for the input. Lists come apart. What cannot be read is told at
 * the end, after all that could; without that, at once.
 */
export function* readManifests(
  call: Call,
  paths: readonly string[],
  isRecursive = false,
): Task<readonly Written[]> {
  const written: Written[] = []
  const failures: Failure[] = []
  const isMissing = (path: string) => path !== '-' && !isUrl(path) && !call.env.files.exists(path)
  throwAll(paths.filter(isMissing).map((path) => new Failure(`the path "${path}" does not exist`)))
  const take = (bytes: Bytes, source: string) => {
    const { objects, failure } = readObjects(markedText(bytes), source)
    written.push(...objects)
    if (!failure) return
    failures.push(failure)
    const { message } = failure
    call.env.onOutcome?.({ index: written.length, failure: { message } })
  }
  for (const path of paths) {
    if (path === '-') take(yield* readAll(call.env.input), 'STDIN')
    else if (isUrl(path)) {
      throw new Failure(
        `unable to read URL "${path}", server reported no answer: the internet is not part of the simulation`,
      )
    } else {
      const found = filesAt(call, path, isRecursive, true)
      if (found.length === 0) {
        throw new Failure(
          `error reading [${path}]: recognized file extensions are [.json .yaml .yml]`,
        )
      }
      for (const file of found) {
        const read = call.env.files.read(file)
        if (!read.ok) throw new Failure(`open ${file}: permission denied`)
        take(read.value, file)
      }
    }
  }
  if (written.length === 0) throwAll(failures)
  call.postponed.push(...failures)
  return written
}

function filesAt(call: Call, path: string, isRecursive: boolean, isTop: boolean): string[] {
  const { files } = call.env
  const found = files.stat(path)
  if (!found.ok) return []
  if (found.value.type !== 'folder') return isTop || extensions.test(path) ? [path] : []
  if (!isTop && !isRecursive) return []
  const names = files.list(path)
  const inside = names.ok ? names.value : []
  return inside.flatMap((name) =>
    filesAt(call, `${path.replace(/\/$/, '')}/${name}`, isRecursive, false),
  )
}

/** What editors on Windows save: a mark at the start tells UTF-16 from UTF-8. */
function markedText(bytes: Bytes): string {
  const low = bytes.startsWith('\xff\xfe') ? 0 : 1
  if (low === 1 && !bytes.startsWith('\xfe\xff')) return textOf(bytes.replace(/^\xef\xbb\xbf/, ''))
  const pairs = bytes.slice(2).match(/[\s\S]{2}/g) ?? []
  return pairs
    .map((pair) => String.fromCharCode(pair.charCodeAt(low) + 256 * pair.charCodeAt(1 - low)))
    .join('')
}

/** The objects of one text, YAML or JSON. */
export function objectsIn(text: string, source: string): readonly Written[] {
  const { objects, failure } = readObjects(text, source)
  if (failure) throw failure
  return objects
}

interface Read {
  readonly objects: readonly Written[]
  /** What ended the reading. */
  readonly failure?: Failure
}

function readObjects(text: string, source: string): Read {
  const { values, error } = readDocuments(text)
  const objects: Written[] = []
  try {
    for (const value of values) {
      for (const object of partsOf(value as KubeObject)) {
        objects.push({ object: checked(object, source), source })
      }
    }
  } catch (failure) {
    if (failure instanceof Failure) return { objects, failure }
    throw failure
  }
  if (error === undefined) return { objects }
  return { objects, failure: new Failure(`error parsing ${source}: ${error}`) }
}

function partsOf(value: KubeObject): readonly KubeObject[] {
  const { items } = (value ?? {}) as { items?: readonly KubeObject[] }
  return value?.kind?.endsWith('List') && Array.isArray(items) ? items.flatMap(partsOf) : [value]
}

function checked(object: KubeObject, source: string): KubeObject {
  if (typeof object !== 'object' || object === null || Array.isArray(object)) {
    throw new Failure(
      `error validating "${source}": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false`,
    )
  }
  const missing = [
    ...(object.apiVersion ? [] : ['apiVersion not set']),
    ...(object.kind ? [] : ['kind not set']),
  ]
  if (missing.length === 0) {
    const why = faultOfMetadata(object)
    if (why === undefined) return object
    throw new Failure(`unable to decode "${source}": ${why}`)
  }
  const list = missing.length > 1 ? `[${missing.join(', ')}]` : missing[0]
  throw new Failure(
    `error validating "${source}": error validating data: ${list}; if you choose to ignore these errors, turn validation off with --validate=false`,
  )
}

/** kubectl reads an object's metadata itself; all else is the server's to judge. */
function faultOfMetadata({ metadata }: KubeObject): string | undefined {
  const type = jsonType(metadata)
  if (type !== 'null' && type !== 'object') {
    return `json: cannot unmarshal ${type} into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta`
  }
  return decodeValue(structOfKind('', 'v1', 'Namespace')!, { metadata }).error
}
