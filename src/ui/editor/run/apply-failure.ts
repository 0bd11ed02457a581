import { type RefObject, useEffect, useEffectEvent } from 'react'
import { isUsingTouch } from '../../base/input/modality'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { applyFailureStore } from '../../session/work/apply-failure'
import { latestAction } from '../../session/work/latest-action'
import { editorAt } from '../shown-editor'
import { activeTab, tabsStore } from '../tabs/tabs'
import type { TextEditor } from '../text/text-editor'
import type { FileRange } from './message'
import { outcomeKeyOf } from './use-outcomes'
import type { Runs } from './use-runs'

/**
 * Offers a failed Apply to the narrator, and dismisses it once none of its errors stands. An error
 * ends with an edit of its line. One without a line ends with any edit, or when the API is back.
 */
export function useApplyFailure(
  { outcomes, dismiss }: Runs,
  editor: RefObject<TextEditor | undefined>,
  goTo: (range: FileRange) => unknown,
): void {
  const session = useSession()
  const { page, api } = session
  const dismissUnless = useEffectEvent((key: string, stands: (range: FileRange) => unknown) => {
    const { failure, messages = [] } = outcomes.get(key) ?? {}
    if (failure && !messages.some(({ tone, range }) => tone === 'bad' && range && stands(range)))
      dismiss(key)
  })
  useEffect(
    () =>
      tabsStore(page).subscribe((state, before) => {
        const [tab, old] = [activeTab(state), activeTab(before)]
        if (tab.id !== old.id || tab.text === old.text) return
        const isElsewhere = ({ file = tab.name }: FileRange) => file !== tab.name
        dismissUnless(outcomeKeyOf(tab), (at) => isElsewhere(at) || editor.current?.marksError(at))
      }),
    [page, editor],
  )
  const isAnswering = useValue(api).state === 'answering'
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the API answers again
  useEffect(() => {
    if (isAnswering) for (const key of outcomes.keys()) dismissUnless(key, () => true)
  }, [isAnswering])

  const [key, latest] = [...outcomes].at(-1) ?? []
  const tab = tabsStore.use(({ tabs }) => tabs.find((one) => outcomeKeyOf(one) === key)?.id)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the failure stays with its session
  useEffect(() => {
    if (!latest?.failure || !tab) return
    const { range } = latest.messages.find(({ tone }) => tone === 'bad') ?? {}
    const line = range?.file ? undefined : range?.startLine
    const reveal = () => {
      if (line && tabsStore(page).getState().active === tab)
        editor.current?.reveal({ first: line, last: line })
    }
    // The user's next key is meant for the text. In particular, Ctrl+Z must take back a typo.
    if (tabsStore(page).getState().active === tab && isFocusFree() && !isUsingTouch())
      editor.current?.focus()
    // The messages shrink the editor, which Monaco measures at the end of the next frame.
    requestAnimationFrame(() => requestAnimationFrame(reveal))
    const show = async () => {
      const shown = await editorAt(page, tab)
      // The editor is hidden until the next frame.
      requestAnimationFrame(() => (range ? goTo(range) : shown?.focus()))
    }
    const failure = { sentence: latest.failure, action: latestAction(session), line, show }
    applyFailureStore(session).setState({ failure })
    return () => applyFailureStore(session).setState({ failure: undefined })
  }, [latest, tab])
}

/** Whether the focus is nowhere or on one of the editor's buttons, so that the user isn't working elsewhere. */
function isFocusFree(): boolean {
  const focused = document.activeElement
  return !focused || focused === document.body || focused.matches('[data-testid="manifest"] button')
}
