import { useEffect } from 'react'
import { usePage } from '../owners/contexts'
import { pageStore } from '../owners/stores'

interface BubbleState {
  /** The words that point at a button on the stage, by one of the ids below. */
  readonly bubble?: { readonly button: string; readonly text: string } | undefined
}

export const bubbleStore = pageStore<BubbleState>(() => ({}))

/** Points at a button for as long as the caller is mounted. Does nothing if `text` is undefined. */
export function usePointAt(button: string, text: string | undefined): void {
  const page = usePage()
  useEffect(() => {
    if (!text) return
    bubbleStore(page).setState({ bubble: { button, text } })
    return () => bubbleStore(page).setState({ bubble: undefined })
  }, [button, text])
}

/** Returns the words that point at a button, for its `data-bubble`. Undefined if there are none. */
export const useBubble = (id: string): string | undefined =>
  bubbleStore.use(({ bubble }) => (bubble?.button === id ? bubble.text : undefined))

export const powerButtonId = (machine: string): string => `power:${machine}`

/** The id of the "+" of the Deployment with that key. */
export const moreButtonId = (key: string): string => `more:${key}`

export const ADD_WORKER = 'add-worker'
