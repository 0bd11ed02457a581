// Completion and hover for `k8s.` in a controller's script.
import { type editor, type IPosition, languages, Range } from 'monaco-editor/editor'
import { K8S_METHODS } from '../controller/methods'

const entries = Array.from(K8S_METHODS, ([name, { parameters, summary }], index) => {
  const required = parameters.replace(/, \{.*/, '').split(', ')
  const placeholders = required.map((parameter, stop) => `\${${stop + 1}:${parameter}}`)
  if (parameters.includes('namespace')) placeholders.push('{ namespace }')
  return {
    label: name,
    kind: languages.CompletionItemKind.Method,
    documentation: { value: `\`await k8s.${name}(${parameters})\`\n\n${summary}` },
    insertText: `${name}(${placeholders.join(', ')})`,
    insertTextRules: languages.CompletionItemInsertTextRule.InsertAsSnippet,
    sortText: String(index),
  }
})

/** The range of the word at a position. Undefined unless it follows `k8s.`. */
function methodRange(model: editor.ITextModel, position: IPosition): Range | undefined {
  const { lineNumber, column } = position
  const { startColumn = column, endColumn = column } = model.getWordAtPosition(position) ?? {}
  const before = model.getLineContent(lineNumber).slice(0, startColumn - 1)
  // An API group such as `networking.k8s.io` isn't a call.
  if (!/(^|[^\w.-])k8s\.$/.test(before)) return undefined
  return new Range(lineNumber, startColumn, lineNumber, endColumn)
}

languages.registerCompletionItemProvider('javascript', {
  triggerCharacters: ['.'],
  provideCompletionItems(model, position) {
    const range = methodRange(model, position)
    if (!range) return undefined
    const hasArguments = model.getLineContent(position.lineNumber)[range.endColumn - 1] === '('
    const suggestions = entries.map((entry) => {
      return { ...entry, range, insertText: hasArguments ? entry.label : entry.insertText }
    })
    return { suggestions }
  },
})

languages.registerHoverProvider('javascript', {
  provideHover(model, position) {
    const range = methodRange(model, position)
    const entry = range && entries.find(({ label }) => label === model.getValueInRange(range))
    return entry && { range, contents: [entry.documentation] }
  },
})
