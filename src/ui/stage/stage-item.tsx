import './bubble.css'
import './listed.css'
import type { ComponentProps, KeyboardEvent, MouseEvent } from 'react'
import { isFocusedByPointer } from '../base/input/modality'
import { usePage } from '../session/owners/contexts'
import type { Subject } from '../session/subject'
import { sameSubject } from '../session/subject'
import { useBubble } from '../session/view/bubble-state'
import { useListed } from '../session/view/pointed-at'
import { openMenu, uiStore } from '../session/view/ui-state'
import { selectByClick } from './close-ups/double-click'
import { rovingStore, useRovingProps } from './surface/roving-focus'
import { subjectId } from './surface/surface-geometry'

interface ItemProps extends ComponentProps<'div'> {
  readonly subject: Subject
}

/**
 * An item on the stage that can be selected and focused, and has a context menu. It is a `div`
 * because cards hold content that a `button` element may not contain.
 *
 * Its accessible name is its visible text, or its `title` if it shows none. That text changes with
 * the zoom, so an `aria-label` can't contain it (WCAG 2.5.3). Use `aria-description` for the rest.
 */
export function StageItem({ subject, tabIndex: _, ...rest }: ItemProps & { 'aria-label'?: never }) {
  const { tabIndex, ...props } = useItemProps(subject)
  // biome-ignore lint/a11y/useSemanticElements: a button element may not contain a card's content
  return <div {...rest} {...props} role="button" tabIndex={tabIndex} />
}

/** A `StageItem` that contains other items, which an element with the role `button` may not. */
export function StageGroup({ subject, tabIndex: _, ...rest }: ItemProps) {
  const { 'aria-pressed': selected, 'aria-haspopup': __, ...props } = useItemProps(subject)
  // biome-ignore lint/a11y/useSemanticElements: a machine's card is not a group of form fields
  return <div {...rest} {...props} role="group" aria-current={selected} />
}

interface ButtonProps extends ComponentProps<'button'> {
  /** An id that is unique among the buttons on the stage. */
  readonly id: string
}

/** A button on the stage that takes part in arrow key navigation, like a `StageItem`. */
export function StageButton({ id, ...rest }: ButtonProps) {
  const bubble = useBubble(id)
  return <button type="button" data-bubble={bubble} {...rest} {...useRovingProps(`button:${id}`)} />
}

interface ItemButtonProps extends ComponentProps<'button'> {
  readonly subject: Subject
  readonly label: string
  onPress(): unknown
}

/** A small button that belongs to a stage item, such as a pod. It is in the tab order only while that item is. */
export function ItemButton({ subject, label, onPress, ...rest }: ItemButtonProps) {
  const isAtItem = rovingStore.use(({ at }) => at === subjectId(subject))
  return (
    <button
      {...rest}
      type="button"
      className="round-button item-button nopan"
      tabIndex={isAtItem ? 0 : -1}
      aria-label={label}
      title={label}
      onClick={(event) => {
        event.stopPropagation()
        onPress()
      }}
    />
  )
}

/**
 * Returns whether a key press opens the focused item's menu. Space does so only after keyboard
 * focus; after a click it still pauses the simulation.
 */
export function opensMenu(event: KeyboardEvent<HTMLElement>): boolean {
  if (event.ctrlKey || event.metaKey || event.altKey) return false
  if (event.key === ' ') return !isFocusedByPointer()
  return event.key === 'Enter' || event.key === 'ContextMenu'
}

function useItemProps(subject: Subject) {
  const page = usePage()
  const roving = useRovingProps(subjectId(subject))
  const selected = uiStore.use((state) => sameSubject(state.selection, subject))
  const listed = useListed(subject)
  const menuAt = (element: HTMLElement, x: number, y: number) => {
    openMenu(page, { subject, x, y, opener: element })
  }
  return {
    ...roving,
    'aria-haspopup': 'menu' as const,
    'aria-pressed': selected,
    'data-listed': listed,
    onClick: (event: MouseEvent<HTMLElement>) => {
      event.stopPropagation()
      selectByClick(page, subject)
    },
    onContextMenu: (event: MouseEvent<HTMLElement>) => {
      event.preventDefault()
      event.stopPropagation()
      menuAt(event.currentTarget, event.clientX, event.clientY)
    },
    onKeyDown: (event: KeyboardEvent<HTMLElement>) => {
      if (event.target !== event.currentTarget || !opensMenu(event)) return
      event.preventDefault()
      event.stopPropagation()
      const box = event.currentTarget.getBoundingClientRect()
      menuAt(event.currentTarget, box.left + 12, box.bottom)
    },
  }
}
