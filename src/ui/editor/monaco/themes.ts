import type * as monacoApi from 'monaco-editor/editor'
import { type Palette, paletteOf } from '../../session/view/palette'
import type { Theme } from '../../session/view/theme'

const THEMES: readonly Theme[] = ['light', 'dark']

/** Registers light and dark Monaco themes that use the page's palette. */
export function defineThemes(monaco: typeof monacoApi): void {
  for (const theme of THEMES) monaco.editor.defineTheme(monacoThemeName(theme), themeOf(theme))
}

export function monacoThemeName(theme: Theme): string {
  return `kubarium-${theme}`
}

function themeOf(theme: Theme): monacoApi.editor.IStandaloneThemeData {
  const palette = paletteOf(theme)
  const hexDigits = (color: keyof Palette) => hex(palette[color]).slice(1)
  return {
    base: theme === 'light' ? 'vs' : 'vs-dark',
    inherit: true,
    rules: [
      { token: 'type', foreground: hexDigits('blue') },
      // Use the full token name to override the base theme, whose string color is too close to the
      // color of keys.
      { token: 'string.yaml', foreground: hexDigits('green') },
      { token: 'string.js', foreground: hexDigits('green') },
      { token: 'number', foreground: hexDigits('amber') },
      { token: 'keyword', foreground: hexDigits('amber') },
      { token: 'action', foreground: hexDigits('hue1') },
      { token: 'comment', foreground: hexDigits('muted') },
    ],
    colors: colorsOf(palette),
  }
}

function colorsOf(palette: Palette): monacoApi.editor.IColors {
  const paint = (color: keyof Palette, parts: readonly string[], opacity = '') =>
    parts.map((part) => [part, hex(palette[color]) + opacity])
  return Object.fromEntries([
    ...paint('surface', ['editor.background', 'input.background']),
    ...paint('raised', ['editorWidget.background', 'editorHoverWidget.background']),
    ...paint('raised', ['editorSuggestWidget.background', 'menu.background']),
    ...paint('hover', ['editor.lineHighlightBackground'], '99'),
    ...paint('hover', ['list.hoverBackground', 'menu.selectionBackground']),
    ...paint('greySoft', ['editorIndentGuide.background1']),
    ...paint('line', ['editorWidget.border', 'editorHoverWidget.border']),
    ...paint('line', ['editorSuggestWidget.border', 'menu.separatorBackground']),
    ...paint('lineStrong', ['input.border']),
    ...paint('line', ['editor.lineHighlightBorder'], '00'),
    ...paint('ink', ['editor.foreground', 'editorLineNumber.activeForeground']),
    ...paint('ink', ['editorSuggestWidget.foreground', 'editorSuggestWidget.selectedForeground']),
    ...paint('ink', ['menu.foreground', 'menu.selectionForeground']),
    ...paint('muted', ['editorLineNumber.foreground', 'input.placeholderForeground']),
    ...paint('muted', ['scrollbarSlider.background'], '40'),
    ...paint('muted', ['scrollbarSlider.hoverBackground'], '66'),
    ...paint('muted', ['scrollbarSlider.activeBackground'], '88'),
    ...paint('accentSoft', ['editorSuggestWidget.selectedBackground']),
    ...paint('accentSoft', ['inputOption.activeBackground']),
    ...paint('accent', ['editorSuggestWidget.selectedIconForeground']),
    ...paint('accent', ['editorSuggestWidget.highlightForeground']),
    ...paint('accent', ['editorSuggestWidget.focusHighlightForeground']),
    ...paint('accent', ['inputOption.activeBorder', 'inputOption.activeForeground', 'focusBorder']),
  ])
}

/** Converts `rgb(59, 84, 212)` to `#3b54d4`, because Monaco accepts only hex colors. */
function hex(color: string): string {
  const parts = color.match(/\d+/g) ?? []
  return `#${parts.map((part) => Number(part).toString(16).padStart(2, '0')).join('')}`
}
