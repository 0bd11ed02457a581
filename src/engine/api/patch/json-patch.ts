// JSON Patch, with the error messages of evanphx/json-patch, the library that the API server uses.
import { applyPatch, type Operation } from 'rfc6902'

type Container = { [key: string]: unknown } | unknown[]

const OPERATIONS = new Set(['add', 'remove', 'replace', 'move', 'copy', 'test'])

type JsonPatchResult =
  | { readonly ok: true; readonly value: unknown }
  /**
   * `malformed`: the body is not a JSON patch (400). `inapplicable`: an operation cannot be applied
   * to the document (422).
   */
  | { readonly ok: false; readonly reason: 'malformed' | 'inapplicable'; readonly error: string }

/** The maximum number of operations that the API server accepts in one JSON patch. */
export const JSON_PATCH_OPERATIONS_MAX = 10_000

/**
 * Applies an RFC 6902 patch without mutating the document. Containers along the changed paths are
 * copied, and the rest is shared. A pointer can address only own properties.
 */
export function applyJsonPatch(document: unknown, patch: unknown): JsonPatchResult {
  if (!Array.isArray(patch)) {
    const error =
      'error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp'
    return { ok: false, reason: 'malformed', error }
  }
  let value = document
  for (const operation of patch as unknown[]) {
    const step = applyOperation(value, operation)
    if ('error' in step) return { ok: false, reason: 'inapplicable', error: step.error }
    value = step.value
  }
  return { ok: true, value }
}

function applyOperation(
  document: unknown,
  operation: unknown,
): { value: unknown } | { error: string } {
  if (!isOperation(operation)) return { error: `Unexpected kind: ${kindOf(operation)}` }
  const { op, path } = operation
  const from = 'from' in operation ? operation.from : undefined
  if (op !== 'add' && op !== 'move' && op !== 'copy' && !exists(document, path)) {
    if (op === 'test' && operation.value === null) return { value: document }
    return { error: missingPathError(document, op, path) }
  }
  if (from !== undefined && !exists(document, from)) {
    return {
      error: `${op} operation does not apply: doc is missing from path: ${from}: missing value`,
    }
  }
  if (path === '') return applyAtRoot(document, operation)
  let copy = copyAlongPath(document, path)
  if (copy !== undefined && op === 'move' && from !== undefined) copy = copyAlongPath(copy, from)
  if (copy === undefined) {
    return {
      error: `${op} operation does not apply: doc is missing path: "${path}": missing value`,
    }
  }
  const [failure] = applyPatch(copy, [operation])
  if (failure !== null && failure !== undefined) return { error: failure.message }
  return { value: op === 'test' ? document : copy }
}

function missingPathError(document: unknown, op: string, path: string): string {
  const slash = path.lastIndexOf('/')
  const hasParent = exists(document, path.slice(0, slash))
  if (op === 'test') {
    if (hasParent) return `testing value ${path} failed: test failed`
    return `test operation does not apply: is missing path: ${path}: missing value`
  }
  if (op === 'replace') {
    return `replace operation does not apply: doc is missing ${hasParent ? 'key' : 'path'}: ${path}: missing value`
  }
  if (!hasParent)
    return `remove operation does not apply: doc is missing path: "${path}": missing value`
  const key = path.slice(slash + 1)
  return `error in remove for path: '${path}': Unable to remove nonexistent key: ${key}: missing value`
}

function isOperation(value: unknown): value is Operation {
  if (typeof value !== 'object' || value === null) return false
  const { op, path, from } = value as { op?: unknown; path?: unknown; from?: unknown }
  if (typeof op !== 'string' || !OPERATIONS.has(op)) return false
  if (typeof path !== 'string' || (path !== '' && !path.startsWith('/'))) return false
  if (op === 'move' || op === 'copy') return typeof from === 'string'
  return op === 'remove' || Object.hasOwn(value, 'value')
}

function kindOf(operation: unknown): string {
  const op = (operation as { op?: unknown } | null)?.op
  return typeof op === 'string' ? op : 'unknown'
}

function applyAtRoot(
  document: unknown,
  operation: Operation,
): { value: unknown } | { error: string } {
  if (operation.op === 'add' || operation.op === 'replace') return { value: operation.value }
  const [failure] = applyPatch({ '': document }, [{ ...operation, path: '/' }])
  return failure === null || failure === undefined
    ? { value: document }
    : { error: failure.message }
}

function tokensOf(pointer: string): string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((token) => token.replace(/~1/g, '/').replace(/~0/g, '~'))
}

function exists(document: unknown, pointer: string): boolean {
  let value = document
  for (const token of tokensOf(pointer)) {
    if (!hasOwnToken(value, token)) return false
    value = (value as { readonly [key: string]: unknown })[token]
  }
  return true
}

function hasOwnToken(value: unknown, token: string): boolean {
  if (typeof value !== 'object' || value === null || token === '__proto__') return false
  if (Array.isArray(value) && !/^(?:0|[1-9]\d*)$/.test(token)) return false
  return Object.hasOwn(value, token)
}

/**
 * Copies every object and array on the path to a JSON pointer's target. Undefined if the target's
 * parent does not exist.
 */
function copyAlongPath(document: unknown, pointer: string): unknown {
  if (typeof document !== 'object' || document === null) return undefined
  const tokens = tokensOf(pointer)
  const last = tokens.pop()
  if (last === '__proto__') return undefined
  const root = shallowCopy(document)
  let parent = root as { [key: string]: unknown }
  for (const token of tokens) {
    const child = hasOwnToken(parent, token) ? parent[token] : undefined
    if (typeof child !== 'object' || child === null) return undefined
    const copy = shallowCopy(child)
    parent[token] = copy
    parent = copy as { [key: string]: unknown }
  }
  return root
}

function shallowCopy(value: object): Container {
  return Array.isArray(value) ? [...value] : { ...value }
}
