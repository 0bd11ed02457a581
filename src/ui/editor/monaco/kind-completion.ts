import * as monaco from 'monaco-editor/editor'
import type { Page } from '../../session/owners/page'
import { exampleStore } from '../../session/teaching/open-example'
import { activeTab, tabsStore } from '../tabs/tabs'

const RUN_COMMAND = 'kubarium.writeAddition'

/** Suggests additions and skeletons for a word that stands alone on its line. */
export function registerKindCompletion(home: Page): void {
  monaco.editor.registerCommand(RUN_COMMAND, (_accessor, run: () => void) => run())
  monaco.languages.registerCompletionItemProvider('yaml', {
    async provideCompletionItems(model, { lineNumber }) {
      const word = model.getLineContent(lineNumber)
      if (!/^\w*$/.test(word)) return undefined
      const page = exampleStore(home).getState().shown?.page ?? home
      const file = { name: activeTab(tabsStore(page).getState()).name, text: model.getValue() }
      const { completeKind } = await import('../add/kind-completions')
      const completions = await completeKind(page.shown, file, lineNumber)
      const suggestions = completions.map(({ name, detail, snippet, run }, index) => ({
        label: { label: name, description: detail },
        documentation: detail,
        kind: monaco.languages.CompletionItemKind.Snippet,
        insertText: snippet,
        insertTextRules: monaco.languages.CompletionItemInsertTextRule.InsertAsSnippet,
        command: run && { id: RUN_COMMAND, title: 'Add', arguments: [run] },
        sortText: `0${String(index).padStart(2, '0')}`,
        range: new monaco.Range(lineNumber, 1, lineNumber, word.length + 1),
      }))
      // Each further letter can match another of a kind's names.
      return { suggestions, incomplete: true }
    },
  })
}
