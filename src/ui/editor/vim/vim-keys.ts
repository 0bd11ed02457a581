import type { editor } from 'monaco-editor/editor'
import { initVimMode, StatusBar, type VimAdapterInstance, VimMode } from 'monaco-vim'
import type { Page } from '../../session/owners/page'
import { commandEditStore } from '../command-edits/command-edits'
import { type FileCommand, runFileCommand } from './file-commands'

/** The part of CodeMirror's Vim API that is used here. monaco-vim has no types for it. */
interface VimApi {
  defineEx(
    name: string,
    prefix: string,
    run: (
      vim: VimAdapterInstance,
      call: { argString?: string; line?: number; lineEnd?: number },
    ) => void,
  ): void
  handleKey(vim: VimAdapterInstance, key: string): void
  map(keys: string, toKeys: string, mode: string): void
  unmap(keys: string, mode?: string): void
  setOption(name: string, value: boolean): void
}

const { Vim } = VimMode as unknown as { readonly Vim: VimApi }

const FILE_COMMANDS: readonly (readonly [name: string, prefix: string, FileCommand])[] = [
  ['write', 'w', 'write'],
  ['quit', 'q', 'quit'],
  ['qall', 'qa', 'quit'],
  ['wqall', 'wq', 'write and quit'],
  ['xit', 'x', 'write and quit'],
]
/** The page of each editor that has Vim's keys. Vim's commands are shared by all editors. */
const pages = new WeakMap<VimAdapterInstance, Page>()

for (const [name, prefix, command] of FILE_COMMANDS) {
  Vim.defineEx(name, prefix, (vim, { argString = '' }) => {
    const page = pages.get(vim)!
    const message = runFileCommand(page, command, argString.trim())
    if (message) vim.openNotification(message)
  })
}
Vim.defineEx('delete', 'd', (vim, { line = vim.getCursor().line, lineEnd = line }) => {
  for (const key of `${line + 1}Gd${lineEnd + 1}G`) Vim.handleKey(vim, key)
})
// Syntax is always highlighted.
Vim.defineEx('syntax', 'sy', () => {})
Vim.map('ZZ', ':wq', 'normal')
Vim.map('ZQ', ':q!', 'normal')
// Leave copying to the browser. Ctrl+V pastes only in insert mode, and Ctrl+Shift+V in every mode.
Vim.unmap('<C-c>')
// Patterns use Vim's syntax instead of JavaScript's.
Vim.setOption('pcre', false)

/**
 * Adds the methods of CodeMirror that `:g` and `:v` call and monaco-vim lacks. They visit lines from
 * the top, so a line that is still to come keeps its distance from the end.
 */
function addLineHandles(vim: VimAdapterInstance): void {
  Object.assign(vim, {
    getLineHandle: (line: number) => ({ text: vim.getLine(line), fromEnd: vim.lastLine() - line }),
    getLineNumber: ({ fromEnd }: { fromEnd: number }) => vim.lastLine() - fromEnd,
  })
}

/** Turns Vim's keys on in an editor. Returns a function that turns them off. */
export function attachVimKeys(
  page: Page,
  monacoEditor: editor.IStandaloneCodeEditor,
  statusBar: HTMLElement,
): () => void {
  class LabeledStatusBar extends StatusBar {
    override setMode(event: Parameters<StatusBar['setMode']>[0]): void {
      // Clears the last message, which would hide the mode.
      this.setSec(undefined)
      super.setMode(event)
    }

    override addInputListeners(): void {
      statusBar.querySelector('input')?.setAttribute('aria-label', 'Vim command line')
      super.addInputListeners()
    }
  }
  const vim = initVimMode(monacoEditor, statusBar, LabeledStatusBar)
  pages.set(vim, page)
  addLineHandles(vim)
  let isInserting = false
  vim.on('vim-mode-change', ({ mode }: { mode: string }) => {
    isInserting = mode === 'insert'
    // Vim takes the Escape that would close these.
    for (const command of ['hideSuggestWidget', 'leaveSnippet'])
      monacoEditor.trigger('vim', command, {})
  })
  // Outside insert mode, Tab leaves the editor instead of changing the text.
  const tabKey = monacoEditor.onKeyDown(({ code }) => {
    if (code === 'Tab') monacoEditor.updateOptions({ tabFocusMode: !isInserting })
  })
  // Each file opens in normal mode.
  const unsubscribe = commandEditStore(page).subscribe(() => Vim.handleKey(vim, '<Esc>'))
  return () => {
    unsubscribe()
    tabKey.dispose()
    vim.dispose()
  }
}
