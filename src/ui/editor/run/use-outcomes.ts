import { type RefObject, useCallback, useEffect, useRef, useState } from 'react'
import { shellHistoryStore } from '../../commands/shell/shell-history'
import { usePage } from '../../session/owners/contexts'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { announce } from '../../session/view/announce'
import type { Tab } from '../tabs/tab-storage'
import { activeTab, tabsStore } from '../tabs/tabs'
import type { TextEditor, TextMark } from '../text/text-editor'
import type { EditorMessage } from './message'
import { summarizeMessages } from './message-list'
import type { Preview } from './submit'

/** All tabs of an app share their results. */
export const outcomeKeyOf = ({ id, app }: Tab): string => (app ? `${app}/` : id)

export interface TabOutcome {
  readonly messages: readonly EditorMessage[]
  readonly previews?: readonly Preview[]
  /** The narrator's sentence. Undefined unless the action was an Apply, and it failed. */
  readonly failure?: string | undefined
}

/** The results of the latest editor action in each tab, by `outcomeKeyOf`. The latest is last. */
export type Outcomes = ReadonlyMap<string, TabOutcome>

export type SetOutcome = (
  tab: string,
  messages: readonly EditorMessage[],
  details?: Omit<TabOutcome, 'messages'>,
) => void

/**
 * Stores each tab's latest results, marks the lines with errors, and announces the results to
 * screen readers.
 */
export function useOutcomes(editor: RefObject<TextEditor | undefined>): [Outcomes, SetOutcome] {
  const page = usePage()
  const [outcomes, setOutcomes] = useState<Outcomes>(new Map())
  /** The shell's history at the time of each tab's error. */
  const historyAtError = useRef(new Map<string, readonly string[]>())
  const setOutcome = useCallback<SetOutcome>(
    (tab, messages, details) => {
      const own = messages.length > 0 ? [[tab, { messages, ...details }] as const] : []
      setOutcomes((all) => new Map([...[...all].filter(([key]) => key !== tab), ...own]))
      editor.current?.markErrors(tab, errorMarks(messages))
      if (!messages.some(({ tone }) => tone === 'bad')) historyAtError.current.delete(tab)
      else historyAtError.current.set(tab, shellHistoryStore(page).getState().typedLines)
      if (messages.length > 0) announce(page, formatAnnouncement(messages, details?.failure))
    },
    [editor],
  )
  // When a lesson's step is done, an error is outdated if the user has typed a command since. Otherwise
  // the step may be about that error.
  const stepsDone = lessonTabStore.use((state) => state.stepsDone)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each step that is done
  useEffect(() => {
    const { typedLines } = shellHistoryStore(page).getState()
    for (const [tab, lines] of historyAtError.current) if (lines !== typedLines) setOutcome(tab, [])
  }, [stepsDone, setOutcome])
  // An app's file gets its marks when its tab is shown, and only once, because edits clear them.
  const marked = useRef(new Map<string, readonly EditorMessage[] | undefined>())
  const active = tabsStore.use((state) => state.active)
  useEffect(() => {
    const tab = activeTab(tabsStore(page).getState())
    const messages = outcomes.get(outcomeKeyOf(tab))?.messages
    if (!tab.app || marked.current.get(active) === messages) return
    marked.current.set(active, messages)
    const own = (messages ?? []).filter(({ range }) => (range?.file ?? tab.name) === tab.name)
    editor.current?.markErrors(active, errorMarks(own))
  }, [editor, outcomes, active])
  return [outcomes, setOutcome]
}

const errorMarks = (messages: readonly EditorMessage[]): readonly TextMark[] =>
  messages.flatMap(({ tone, text, range }) =>
    tone === 'bad' && range ? [{ range, message: text }] : [],
  )

/**
 * Formats results for a screen reader: the only message, or the summary followed by the first
 * error and its line.
 */
function formatAnnouncement(messages: readonly EditorMessage[], failure?: string): string {
  const [first] = messages
  const bad = messages.find(({ tone }) => tone === 'bad')
  if (messages.length === 1 && first && !failure) return withLine(first)
  return `${failure ?? `${summarizeMessages(messages)}.`} ${bad ? withLine(bad) : ''}`
}

function withLine({ tone, range, text }: EditorMessage): string {
  if (tone !== 'bad' || !range) return text
  return `Line ${range.startLine}${range.file ? ` of ${range.file}` : ''}: ${text}`
}
