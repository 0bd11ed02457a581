import type { Complete, MatchingFieldsAt, MatchSurface, Word } from '../matching-fields/surface'
import { SUGGEST_AGAIN } from './completion'
import { monaco, PLAIN_YAML } from './monaco'

type Editor = monaco.editor.IStandaloneCodeEditor

const rangeOf = ({ line, start, end }: Word) => new monaco.Range(line, start, line, end)

export function createMatchSurface(editor: Editor): MatchSurface {
  return {
    highlight: (text, matchingFieldsAt) => highlight(editor, text, matchingFieldsAt),
    complete: (complete) => completeValues(editor, complete),
  }
}

const MATCH: monaco.editor.IModelDecorationOptions = {
  className: 'partner',
  // The scrollbar shows the matching fields that are out of view.
  overviewRuler: {
    color: { id: 'focusBorder' },
    position: monaco.editor.OverviewRulerLane.Center,
  },
}

function highlight(editor: Editor, text: string, matchingFieldsAt: MatchingFieldsAt): () => void {
  const model = editor.getModel()
  const hasText = model?.getValue() === text.replaceAll('\r\n', '\n')
  const version = model?.getVersionId()
  const decorations = editor.createDecorationsCollection()
  const update = () => {
    const isCurrent = hasText && editor.getModel() === model && model?.getVersionId() === version
    const position = isCurrent && editor.hasTextFocus() && editor.getPosition()
    const words = position
      ? matchingFieldsAt({ line: position.lineNumber, column: position.column })
      : []
    decorations.set(words.map((word) => ({ range: rangeOf(word), options: MATCH })))
  }
  update()
  const listeners = [
    editor.onDidChangeCursorPosition(update),
    editor.onDidFocusEditorText(update),
    editor.onDidBlurEditorText(update),
  ]
  return () => {
    for (const listener of listeners) listener.dispose()
    decorations.clear()
  }
}

/** Monaco's providers serve all of its editors, so this one ignores the models of the others. */
function completeValues(editor: Editor, complete: Complete): () => void {
  const provider = monaco.languages.registerCompletionItemProvider(['yaml', PLAIN_YAML], {
    triggerCharacters: [' '],
    async provideCompletionItems(model, { lineNumber: line, column }) {
      if (model !== editor.getModel()) return undefined
      const found = await complete(model.getValue(), { line, column })
      if (!found) return undefined
      const { Property, Value } = monaco.languages.CompletionItemKind
      const suggestions = found.values.map(({ text, detail }, index) => ({
        label: text.replace(/: $/, ''),
        detail,
        kind: text.includes(': ') ? Property : Value,
        insertText: text,
        sortText: `0${String(index).padStart(4, '0')}`,
        range: rangeOf(found.word),
        command: text.endsWith(' ') ? SUGGEST_AGAIN : undefined,
      }))
      // The values depend on what is typed, so Monaco has to ask again after each key.
      return { suggestions, incomplete: true }
    },
  })
  return () => provider.dispose()
}
