// Loads Monaco, which then takes over from the plain editor.
import { loadScheduleOf } from '../session/engine/load-schedule'
import type { Page } from '../session/owners/page'
import { pageStore, perPage } from '../session/owners/stores'
import { waitFor } from '../session/sources/wait-for'
import type { Theme } from '../session/view/theme'
import { viewStore } from '../session/view/view-settings'
import { isApplyingStore } from './requests'
import { shownEditorStore } from './shown-editor'
import type { TextEditor, TextEditorOptions } from './text/text-editor'

interface FullEditor {
  create(options: TextEditorOptions): TextEditor
  setTheme(theme: Theme): void
  disposeModelsExcept(ids: readonly string[]): void
}

/** Monaco, or the reason why it couldn't start. Both are undefined while it loads. */
export const fullEditorStore = pageStore<{
  readonly full?: FullEditor
  readonly failure?: string
}>(() => ({}))

/** Auto or Explain can hold an Apply for any time. */
const APPLY_WAIT_MS_MAX = 15_000

/** Loads Monaco in its turn, and publishes it once that interrupts no gesture in the plain editor. */
export const scheduleFullEditor = perPage(async (page): Promise<void> => {
  const applying = isApplyingStore(page)
  const isDone = () => !applying.getState().isApplying
  // This job holds the schedule during an Apply. A hurry starts the next one beside it.
  void loadScheduleOf(page).add('editor', async () => {
    if (!isDone()) await waitFor([applying], isDone, AbortSignal.timeout(APPLY_WAIT_MS_MAX))
  })
  try {
    const full = await loadScheduleOf(page).add('editor', () => load(page))
    while (shownEditorStore(page).getState().shown?.editor.isInGesture?.())
      await new Promise(requestAnimationFrame)
    fullEditorStore(page).setState({ full })
  } catch (error) {
    const failure = error instanceof Error ? error.message : String(error)
    fullEditorStore(page).setState({ failure })
  }
})

async function load(page: Page): Promise<FullEditor> {
  const [{ createManifestEditor, setEditorTheme }, { disposeModelsExcept }, { prepareMonaco }] =
    await Promise.all([
      import('./monaco/manifest-editor'),
      import('./monaco/models'),
      import('./monaco/monaco'),
    ])
  await prepareMonaco(page.home)
  // Otherwise Monaco would insert the first Vim commands as text.
  if (viewStore(page).getState().vimKeys) await import('./vim/vim-keys')
  return {
    create: (options) => createManifestEditor(page, options),
    setTheme: setEditorTheme,
    disposeModelsExcept: (ids) => disposeModelsExcept(page, ids),
  }
}
