// The menu entries and buttons for homework. The code behind them loads on first use.
import { ClipboardCheck, Link, Save } from 'lucide-react'
import { Button } from '../../base/controls/button'
import type { MenuEntry } from '../../base/controls/menu-button'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { notify, openDialog } from '../../session/view/ui-state'
import { persistentStorageStore } from '../progress'
import { RecordLessonButton, WriteLessonButton } from '../test/write-lesson-button'
import { FileButton } from './file-button'

async function withFiles(
  page: Page,
  action: (files: typeof import('./homework-files')) => Promise<void>,
): Promise<void> {
  try {
    await action(await import('./homework-files'))
  } catch (error) {
    notify(page, `That didn't work: ${String(error)}`, 'bad')
  }
}

export function homeworkEntries(page: Page): readonly MenuEntry[] {
  const showResults = () => void withFiles(page, ({ checkResults }) => checkResults(page, []))
  return [
    {
      id: 'copy-link',
      label: 'Copy link…',
      icon: Link,
      run: () => openDialog(page, 'lesson-link'),
    },
    {
      id: 'save-result',
      label: 'Save result…',
      icon: Save,
      run: () => openDialog(page, 'save-result'),
    },
    { id: 'check-results', label: 'Check results…', icon: ClipboardCheck, run: showResults },
  ]
}

export function SaveResultButton() {
  const page = usePage()
  return (
    <Button
      icon={Save}
      className="justify-self-start"
      onClick={() => openDialog(page, 'save-result')}
    >
      Save result…
    </Button>
  )
}

function SaveProgressButton() {
  const page = usePage()
  return (
    <Button
      variant="quiet"
      className="shrink-0"
      title="Save a file, to continue on another computer"
      onClick={() => withFiles(page, ({ saveProgress }) => saveProgress(page))}
    >
      Save progress
    </Button>
  )
}

/** Suggests a progress file if the browser has refused persistent storage. */
export function EvictionNote() {
  if (!persistentStorageStore.use((state) => state.isRefused)) return null
  return (
    <div className="flex items-center justify-between gap-3 text-[13px] text-muted">
      <p>This browser may delete your progress. Keep a copy in a file.</p>
      <SaveProgressButton />
    </div>
  )
}

/** The buttons of the Learn dialog that open a teacher's lesson, and move progress. */
export function LearnFileButtons() {
  const page = usePage()
  return (
    <div className="-mr-2 flex flex-wrap">
      <FileButton
        className="btn btn-quiet"
        accept=".md,.markdown"
        testId="lesson-file-input"
        onFiles={([file]) => withFiles(page, ({ openLessonFile }) => openLessonFile(page, file!))}
      >
        Open lesson…
      </FileButton>
      <Button variant="quiet" onClick={() => openDialog(page, 'workshop')}>
        Open workshop…
      </Button>
      <WriteLessonButton />
      <RecordLessonButton />
      <SaveProgressButton />
      <FileButton
        className="btn btn-quiet"
        accept=".json"
        testId="progress-file-input"
        onFiles={([file]) => withFiles(page, ({ openProgress }) => openProgress(page, file!))}
      >
        Open progress…
      </FileButton>
    </div>
  )
}
