import { type RefObject, useCallback, useState } from 'react'
import { announce } from '../../base/announce'
import type { TextEditor } from '../text/text-editor'
import type { Message } from './message'
import { summarizeMessages } from './message-list'
import type { Preview } from './submit'

/** The results of the latest editor action in each tab, by tab id. */
export interface Outcomes {
  readonly [tab: string]: {
    readonly messages: readonly Message[]
    readonly previews: readonly Preview[]
  }
}

export type SetOutcome = (
  tab: string,
  messages: readonly Message[],
  previews?: readonly Preview[],
) => void

/**
 * Stores each tab's latest results, marks the lines with errors, and announces the results to
 * screen readers.
 */
export function useOutcomes(editor: RefObject<TextEditor | undefined>): [Outcomes, SetOutcome] {
  const [outcomes, setOutcomes] = useState<Outcomes>({})
  const setOutcome = useCallback<SetOutcome>(
    (tab, messages, previews = []) => {
      setOutcomes((all) => ({ ...all, [tab]: { messages, previews } }))
      const marks = messages.flatMap(({ tone, text, range }) =>
        tone === 'bad' && range ? [{ range, message: text }] : [],
      )
      editor.current?.markErrors(tab, marks)
      if (messages.length > 0) announce(formatAnnouncement(messages))
    },
    [editor],
  )
  return [outcomes, setOutcome]
}

/**
 * Formats results for a screen reader: the only message, or the summary followed by the first
 * error.
 */
function formatAnnouncement(messages: readonly Message[]): string {
  const [first] = messages
  if (messages.length === 1 && first) return first.text
  const bad = messages.find(({ tone }) => tone === 'bad')
  return `${summarizeMessages(messages)}. ${bad?.text ?? ''}`
}
