import type { languages } from 'monaco-editor/editor'

/**
 * Values of Monaco's `IndentAction` enum, copied because importing it would load the whole editor.
 */
const NONE = 0
const INDENT = 1

/**
 * YAML auto-indent rules: align a new line with the first key of a list item, and indent it after a
 * key without a value.
 */
export const onEnterRules: languages.OnEnterRule[] = [
  {
    beforeText: /^\s*- (.*\S)?:\s*([|>][-+]?)?\s*$/,
    action: { indentAction: INDENT, appendText: '  ' },
  },
  {
    beforeText: /^\s*- [^\s#"'[{][^:]*:\s+\S/,
    action: { indentAction: NONE, appendText: '  ' },
  },
  { beforeText: /:\s*([|>][-+]?)?\s*$/, action: { indentAction: INDENT } },
]

/** Returns the indentation of the new line when the user presses Enter after `text`, by those rules. */
export function indentAfter(text: string): string {
  const { action } = onEnterRules.find(({ beforeText }) => beforeText.test(text)) ?? {}
  const level = action?.indentAction === INDENT ? '  ' : ''
  return (/^ */.exec(text)?.[0] ?? '') + level + (action?.appendText ?? '')
}
