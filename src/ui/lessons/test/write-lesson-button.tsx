import { Button } from '../../base/controls/button'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { openDialog } from '../../session/view/ui-state'
import { recordLesson } from '../record/recording-state'
import template from './template.md?raw'

function openTemplate(page: Page): void {
  openDialog(page, undefined)
  page.editor.open('lesson.md', template)
}

/** Opens a tab with a short lesson that uses every section. */
export function WriteLessonButton() {
  const page = usePage()
  return (
    <Button variant="quiet" onClick={() => openTemplate(page)}>
      Write a lesson
    </Button>
  )
}

export function RecordLessonButton() {
  const page = usePage()
  return (
    <Button variant="quiet" onClick={() => recordLesson(page)}>
      Record a lesson
    </Button>
  )
}
