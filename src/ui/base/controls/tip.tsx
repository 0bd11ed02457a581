import { cloneElement, type ReactElement } from 'react'

interface Props {
  readonly text: string
  /** The control's keyboard shortcut, shown in the tooltip. */
  readonly keys?: string
  /** The control: a single focusable DOM element. */
  readonly children: ReactElement
}

/**
 * Gives a control a tooltip for hover and keyboard focus. This only sets attributes; `TipLayer`,
 * which loads after the first paint, shows the tooltip.
 */
export function Tip({ text, keys, children }: Props) {
  const name = (children.props as { readonly 'aria-label'?: string })['aria-label']
  const description = name === text ? undefined : text
  const props = { 'data-tip': text, 'data-keys': keys, 'aria-description': description }
  return cloneElement(children, props as object)
}
