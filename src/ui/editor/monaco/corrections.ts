import type * as monaco from 'monaco-editor/editor'
import { editDistance } from '#engine/std/closest-word'

type CodeActionProvider = monaco.languages.CodeActionProvider

const CORRECTIONS_MAX = 6
const WARNING: monaco.MarkerSeverity.Warning = 4

/**
 * Wraps monaco-yaml's quick fixes to keep only spelling corrections, closest first. Unfiltered, it
 * offers every field of the type, and style rewrites of valid YAML.
 */
export function withClosestCorrections(provider: CodeActionProvider): CodeActionProvider {
  return {
    ...provider,
    async provideCodeActions(model, range, context, token) {
      const [marker] = context.markers
      const list = await provider.provideCodeActions(model, range, context, token)
      if (!marker || !list || model.isDisposed()) return undefined
      const word = model.getValueInRange(marker)
      const candidates = list.actions
        .filter(({ title, edit }) => edit?.edits.some((edit) => textOf(edit) === title))
        .map((action) => ({ action, distance: editDistance(word, action.title) }))
        .sort((a, b) => a.distance - b.distance)
      // A short list is probably an enum, so offer all of it. From a long list of fields, offer
      // only the close matches.
      const few = candidates.length <= CORRECTIONS_MAX
      const actions = candidates
        .filter(({ distance }) => few || distance <= word.length / 2)
        .slice(0, CORRECTIONS_MAX)
        .map(({ action }) => action)
      return { actions, dispose: () => list.dispose() }
    },
  }
}

function textOf(edit: object): unknown {
  return 'textEdit' in edit ? (edit.textEdit as monaco.languages.TextEdit).text : undefined
}

/**
 * Rewords a schema validation marker in plain language and drops the YAML worker's source and error
 * code.
 */
export function simplifyMarker(marker: monaco.editor.IMarkerData): monaco.editor.IMarkerData {
  const { message, source = '' } = marker
  const type = source.replace(/^yaml-schema: /, '')
  const [, field] = /^Property (\S+) is not allowed/.exec(message) ?? []
  const text = field && type !== '' ? `${type} has no field "${field}".` : message
  // kubectl accepts a repeated key.
  const severity = message.startsWith('Map keys must be unique') ? WARNING : marker.severity
  return { ...marker, severity, message: text, source: undefined, code: undefined }
}
