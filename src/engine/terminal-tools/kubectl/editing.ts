// The editor loop of `kubectl edit` and `kubectl apply edit-last-applied`: kubectl's
// `EditOptions.Run`.

import { semanticEqual } from '../../api/machinery/semantic-equal'
import type { KubeObject } from '../../api/object'
import { fullName } from '../../client/discovery'
import type { Task } from '../../sim/task'
import { textOf } from '../../std/bytes'
import { sortKeys } from '../../std/go-text'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { ServerFailure } from './failure'
import { objectsInManifest } from './manifest'
import { jsonText } from './printers/json'
import { ObjectPrinter } from './printers/print-objects'
import { yamlText } from './printers/yaml'
import type { Target } from './select'
import { temporaryName, writeText } from './writing/temporary'

export const editHeading =
  "# Please edit the object below. Lines beginning with a '#' will be ignored,\n# and an empty file will abort the edit. If an error occurs while saving this file will be\n# reopened with the relevant failures.\n#\n"

export interface EditOptions {
  /** The comment placed above the objects when they are edited as YAML. */
  readonly heading: string
  readonly operation?: string
  /** Whether the objects don't exist yet, so that the edit may rename them: `create --edit`. */
  readonly isNew?: boolean
  /** Sends one changed object to the API server, and returns the stored object. */
  save(target: Target, object: KubeObject, before: KubeObject): Task<KubeObject>
}

/** A reason for reopening the editor, shown as a comment at the top of the file. */
interface EditReason {
  readonly head: string
  readonly causes: readonly string[]
}

/**
 * Opens the objects in the user's editor and saves the changes. If they are invalid, reopens the
 * editor with the reasons at the top; saving the file unchanged then cancels the edit. Returns the
 * exit code.
 */
export function* editObjects(
  call: Call,
  objects: readonly KubeObject[],
  editing: EditOptions,
): Task<number> {
  const { env } = call
  const isJson = call.flags.text('output') === 'json'
  const [first] = objects
  const document = objects.length === 1 ? first : listOf(objects)
  const original = isJson ? `${jsonText(sortKeys(document))}\n` : yamlText(sortKeys(document))
  const heading = isJson ? '' : editing.heading
  let text = heading + original
  let rejectedText: string | undefined
  while (true) {
    const path = temporaryName(env, 'kubectl-edit-', isJson ? '.json' : '.yaml')
    writeText(env, path, text)
    yield* openEditor(call, path)
    const read = env.files.read(path)
    const edited = read.ok ? textOf(read.value) : ''
    const stripped = withoutComments(edited)
    if (rejectedText !== undefined && stripped === rejectedText) {
      yield* call.printError(`A copy of your changes has been stored to "${path}"`)
      throw new CliFailure('Edit cancelled, no valid changes were saved.')
    }
    if (stripped === withoutComments(original) || stripped.trim() === '') {
      env.files.remove(path)
      const outcome = stripped.trim() === '' ? 'saved file was empty' : 'no changes made'
      yield* call.printError(`Edit cancelled, ${outcome}.`)
      return 0
    }
    const reasons = yield* saveAll(call, objects, stripped, { editing, path })
    if (typeof reasons === 'number') return reasons
    if (reasons.length === 0) {
      env.files.remove(path)
      return 0
    }
    rejectedText = stripped
    text = heading + reasons.map(reasonText).join('') + stripped
  }
}

export const listOf = (items: readonly KubeObject[]) =>
  ({ apiVersion: 'v1', items, kind: 'List', metadata: {} }) as unknown as KubeObject

function* openEditor({ env }: Call, path: string): Task<void> {
  const editor = env.variables.get('KUBE_EDITOR') || env.variables.get('EDITOR') || 'vi'
  // As in kubectl, an editor command with quotes or backslashes runs through the shell. Any other
  // command is split at spaces.
  const argv = /["'\\]/.test(editor)
    ? ['sh', '-c', `${editor} ${path}`]
    : [...editor.split(' '), path]
  const code = yield* env.run(argv)
  if (code !== 0) {
    throw new CliFailure(`there was a problem with the editor ${JSON.stringify(editor)}`)
  }
}

const withoutComments = (text: string) =>
  text
    .split('\n')
    .filter((line) => !line.trimStart().startsWith('#'))
    .join('\n')

function reasonText({ head, causes }: EditReason): string {
  const commentOut = (text: string) => text.replace(/\n(?!#)/g, '\n# ')
  const lines = causes.map((cause) => `# * ${commentOut(cause)}\n`)
  return `# ${commentOut(head)}${causes.length > 0 ? ':' : ''}\n${lines.join('')}#\n`
}

interface SaveContext {
  readonly editing: EditOptions
  readonly path: string
}

/**
 * Saves the edited objects. Returns the reasons for reopening the editor (none on success), or an
 * exit code after a failure that editing can't fix.
 */
function* saveAll(
  call: Call,
  before: readonly KubeObject[],
  text: string,
  { editing, path }: SaveContext,
): Task<readonly EditReason[] | number> {
  const edited = parseEditedFile(text)
  if (typeof edited === 'string') {
    const { apiVersion = '', kind = '', metadata } = before[0]!
    const resource = (yield* call.client.kind(apiVersion, kind))!
    const subject = `${fullName(resource)} "${metadata.name}"`
    yield* call.printError(`error: ${subject} is invalid`)
    const cause = `<nil>: Invalid value: "The edited file failed validation": ${edited}`
    return [{ head: `${subject} was not valid`, causes: [cause] }]
  }
  const printer = new ObjectPrinter(call, { operation: editing.operation ?? 'edited' })
  const reasons: EditReason[] = []
  let code = 0
  for (const object of edited) {
    const old = editing.isNew ? object : before.find((other) => hasSameIdentity(other, object))
    if (!old) {
      yield* call.printError(`A copy of your changes has been stored to "${path}"`)
      throw new CliFailure('At least one of apiVersion, kind and name was changed')
    }
    if (!editing.isNew && semanticEqual(old, object)) {
      yield* printer.print(object, 'skipped')
      continue
    }
    const { apiVersion = '', kind = '', metadata } = object
    const resource = yield* call.client.kind(apiVersion, kind)
    if (!resource) throw new CliFailure(`no matches for kind "${kind}" in version "${apiVersion}"`)
    if (!metadata) throw new CliFailure('resource name may not be empty')
    const namespace = resource.namespaced ? metadata.namespace || call.namespace : ''
    const target = { resource, namespace, name: metadata.name }
    try {
      yield* printer.print(yield* editing.save(target, object, old))
    } catch (error) {
      if (!(error instanceof ServerFailure) || editing.isNew) throw error
      const subject = `${fullName(resource)} "${metadata.name}"`
      const { reason, message, details } = error.status
      if (reason === 'Invalid') {
        const causes = (details?.causes ?? []).map(
          (cause) => `${cause.field ?? ''}: ${cause.message}`,
        )
        reasons.push({ head: `${subject} was not valid`, causes })
        yield* call.printError(`error: ${subject} is invalid`)
      } else if (error.isNotFound) {
        yield* call.printError(`error: ${subject} could not be found on the server`)
        yield* call.printError(
          `The edits you made on deleted resources have been saved to "${path}"`,
        )
        code = 1
      } else {
        yield* call.printError(`error: ${subject} could not be patched: ${message}`)
        yield* call.printError(
          `You can run \`kubectl replace -f ${path}\` to try this update again.`,
        )
        code = 1
      }
    }
  }
  return code || reasons
}

/** Parses the edited file. Returns the error message if the file is invalid. */
function parseEditedFile(text: string): readonly KubeObject[] | string {
  try {
    return objectsInManifest(text, 'edited-file').map(({ object }) => object)
  } catch (error) {
    if (error instanceof CliFailure) return error.message
    throw error
  }
}

/**
 * Whether two objects have the same `apiVersion`, `kind` and name. An edit may not change any of
 * these.
 */
const hasSameIdentity = (a: KubeObject, b: KubeObject) =>
  a.apiVersion === b.apiVersion && a.kind === b.kind && a.metadata.name === b.metadata?.name
