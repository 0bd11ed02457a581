import type { MouseEvent } from 'react'
import type { Page } from '../session/owners/page'
import type { Subject } from '../session/subject'
import { openMenu } from '../session/view/ui-state'

/** Opens a subject's action menu at the given point, or else below the element. */
export function openMenuAt(
  page: Page,
  subject: Subject | undefined,
  element: Element | null,
  point?: { readonly x: number; readonly y: number },
): void {
  if (!subject || !(element instanceof HTMLElement)) return
  const box = element.getBoundingClientRect()
  const { x, y } = point ?? { x: box.left + 24, y: box.bottom }
  openMenu(page, { subject, x, y, opener: element })
}

/**
 * Handles `contextmenu` for a list whose rows have `data-key`: a right click, or the menu key on a
 * focused row.
 */
export function openContextMenu(
  page: Page,
  event: MouseEvent,
  subjectOf: (id: string) => Subject | undefined,
): void {
  const row = (event.target as Element).closest<HTMLElement>('[role="row"][data-key]')
  const subject = row && subjectOf(row.dataset.key ?? '')
  if (!row || !subject) return
  event.preventDefault()
  const isFromKeyboard = event.clientX === 0 && event.clientY === 0
  openMenuAt(
    page,
    subject,
    row,
    isFromKeyboard ? undefined : { x: event.clientX, y: event.clientY },
  )
}
