import { editor, languages } from 'monaco-editor/editor'
import { isFirstText } from '../examples/first'

/**
 * Resolves when the YAML worker has work: the user focuses or points at an editor, or an editor gets
 * any text but the first example, which is valid. Call it before the first editor is created.
 */
export function whenFirstUsed(): Promise<unknown> {
  return new Promise((resolve) => {
    editor.onDidCreateEditor((created) => {
      created.onDidFocusEditorText(resolve)
      created.onMouseMove(resolve)
      created.onDidChangeModelContent(resolve)
    })
    editor.onDidCreateModel((model) => {
      if (!isFirstText(model.getValue())) resolve(model)
    })
  })
}

/** Calls `onRequest` when the user types in a manifest, or requests a completion or a hover. */
export function onSchemaRequest(onRequest: () => undefined): void {
  editor.onDidCreateEditor((created) => created.onDidChangeModelContent(onRequest))
  languages.registerCompletionItemProvider('yaml', { provideCompletionItems: onRequest })
  languages.registerHoverProvider('yaml', { provideHover: onRequest })
}
