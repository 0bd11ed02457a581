import { SquareTerminal } from 'lucide-react'
import { Suspense, useEffect } from 'react'
import { Button } from '../../base/controls/button'
import { isInOverlay } from '../../base/input/shortcut-handler'
import { lazyComponent } from '../../base/loading/lazy-component'
import { bindKeys } from '../../commands/keys'
import { usePage } from '../../session/owners/contexts'
import { type CommandEditTab, discardCommandEdit, saveCommandEdit } from './command-edits'

const VimKeysOffer = lazyComponent(() => import('./vim-keys-offer'))

const SAVE_KEYS = /Mac|iPhone|iPad/.test(navigator.platform) ? '⌘S' : 'Ctrl S'

/**
 * A banner that names the terminal command waiting for the active tab. Also binds Ctrl/Cmd+S to
 * save the tab.
 */
export function CommandEditNote({ commandEdit }: { readonly commandEdit: CommandEditTab }) {
  const page = usePage()
  const { command, problem, tab } = commandEdit
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (isInOverlay(event.target)) return
      event.preventDefault()
      event.stopPropagation()
      saveCommandEdit(page, tab)
    }
    return bindKeys(page, { '$mod+KeyS': onKey }, { capture: true })
  }, [tab])
  return (
    <div
      role="status"
      className="flex shrink-0 items-start gap-2 border-b border-line bg-accent-soft px-3 py-2 text-[13px]"
      data-testid="awaited"
    >
      <SquareTerminal size={15} aria-hidden className="mt-0.5 shrink-0 text-accent" />
      <div className="min-w-0 flex-1">
        <p className="break-words">
          <code className="font-mono text-xs font-semibold">{command}</code> waits in the terminal.
          Save this file to continue.
        </p>
        <Suspense>{!/^(sudo )?(nano|code) /.test(command) && <VimKeysOffer />}</Suspense>
        {problem && <p className="mt-1 text-red">The file couldn't be saved: {problem}.</p>}
      </div>
    </div>
  )
}

/**
 * Save and Discard buttons, which replace the Apply footer while a terminal command waits for the
 * tab.
 */
export function CommandEditFooter({ tab }: CommandEditTab) {
  const page = usePage()
  return (
    <div className="flex h-12 shrink-0 items-center gap-1.5 border-t border-line px-2">
      <Button
        variant="primary"
        className="h-8"
        onClick={() => saveCommandEdit(page, tab)}
        data-testid="save-awaited"
      >
        Save <kbd className="font-sans text-xs">{SAVE_KEYS}</kbd>
      </Button>
      <Button
        className="h-8"
        title="Close the file without saving it"
        onClick={() => discardCommandEdit(page, tab)}
        data-testid="discard-awaited"
      >
        Discard
      </Button>
    </div>
  )
}
