// Keeps Enter from replacing a value that the user has typed, such as `80`, with a suggested `8080`.
import { monaco } from './monaco'

/** Suggestions of the kind `Value` are examples. Fields and enum members are all that is allowed. */
const FOCUSED_VALUE = '.suggest-widget.visible .focused .codicon-symbol-value'

/** Tab still accepts the suggestion, and so does Enter after an arrow key or Ctrl + Space. */
export function keepTypedValue(editor: monaco.editor.IStandaloneCodeEditor): void {
  const { Enter, UpArrow, DownArrow, PageUp, PageDown, Space } = monaco.KeyCode
  let isChoosing = false
  editor.onDidChangeModelContent(() => {
    isChoosing = false
  })
  editor.onKeyDown(({ keyCode, ctrlKey }) => {
    const isListed = editor.getDomNode()?.querySelector('.suggest-widget.visible')
    if (isListed && [UpArrow, DownArrow, PageUp, PageDown].includes(keyCode)) isChoosing = true
    if (keyCode === Space && ctrlKey) isChoosing = true
    if (keyCode !== Enter || isChoosing || !editor.getDomNode()?.querySelector(FOCUSED_VALUE))
      return
    const { lineNumber, column } = editor.getPosition()!
    const hasTyped = /\S/.test(
      editor
        .getModel()!
        .getLineContent(lineNumber)
        .charAt(column - 2),
    )
    // Monaco looks up the key's command after this listener, and then starts a new line.
    if (hasTyped) editor.trigger('keyboard', 'hideSuggestWidget', undefined)
  })
}
