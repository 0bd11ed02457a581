import { useCallback } from 'react'
import { type DefinedElement, TipLayer } from '../base/controls/tip-layer'
import { definitionOf, nounOf } from '../kinds/definitions'
import { usePage } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import type { Subject } from '../session/subject'
import { hidesExplanations, spoilersOf } from '../session/teaching/spoilers'

/**
 * The page's tooltips, with a definition for each noun on the stage. A stage item is the noun of
 * its subject, and any other element can name its own in `data-noun`.
 */
export function NounTips() {
  const page = usePage()
  return <TipLayer definedAt={useCallback((target: Element) => definedAt(page, target), [])} />
}

/** Undefined while explanations are hidden, because lessons ask what a component does. */
export function definedAt(page: Page, target: Element): DefinedElement | undefined {
  // A button with a title, such as a machine's power button, has its own explanation.
  const element = target.closest<HTMLElement>('[data-noun], [data-subject], button[title]')
  if (!element || hidesExplanations(spoilersOf(page))) return undefined
  const { noun, subject = '', object } = element.dataset
  const [kind, key = ''] = subject.split(/:(.*)/)
  const definition = definitionOf(
    noun ?? nounOf(page.shown, { kind, key } as Subject) ?? object?.split('/')[0],
  )
  // A component's tooltip goes below its machine, so that it doesn't cover the other components.
  const card = element.closest<HTMLElement>(
    kind === 'component' ? '[role=group]' : '[data-subject]',
  )
  const isAbove = ['pod', 'service', 'deployment', 'object'].includes(kind!)
  return definition ? { element, anchor: card ?? element, definition, isAbove } : undefined
}
