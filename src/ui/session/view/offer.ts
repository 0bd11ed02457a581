// What features offer to the narrator. It shows the most urgent message, and lists the others.
import { type ReactNode, useEffect, useId, useLayoutEffect } from 'react'
import type { CaptionTone } from '#engine/lab/explanations/caption'
import { usePage } from '../owners/contexts'
import { pageStore } from '../owners/stores'
import type { Subject } from '../subject'
import { announce } from './announce'

/**
 * The most urgent first. `page` means that the page itself can't go on, `reply` answers what the user
 * just did, and `task` waits for the user. A `result` is an action's, or the cluster's own fault. A
 * `prompt` suggests the next action, and an `aside` is about the page, such as a new version.
 * `idle` is shown only if there is nothing else.
 */
const RANKS = [
  'page',
  'reply',
  'task',
  'result',
  'notice',
  'prompt',
  'news',
  'aside',
  'guide',
  'idle',
] as const

export interface NarratorMessage {
  /** The test id of the message's text. */
  readonly id: string
  readonly rank: (typeof RANKS)[number]
  readonly tone: CaptionTone | 'busy'
  /** The tone of the sign before the text. The default is `tone`. */
  readonly sign?: NarratorMessage['tone'] | undefined
  readonly text: string
  /** Follows the text, in lighter type. */
  readonly detail?: string | undefined
  /** The rest of its account, which only the list of messages shows. */
  readonly more?: string | undefined
  /** The kind of a result, for `data-outcome`. */
  readonly outcome?: string | undefined
  /** The narrator's problem line: what is wrong now. `action` is then its action. */
  readonly problem?: Pick<NarratorMessage, 'tone' | 'text' | 'detail'> | undefined
  readonly action?: MessageAction | undefined
  /** A second button, such as one that corrects the guess on which the problem rests. */
  readonly otherAction?: MessageAction | undefined
  /** Set if the action is shown beside a more urgent message that has none. */
  readonly lendsAction?: boolean
  /** Rows that only the list of messages has room for. */
  readonly rows?: { readonly count: number; readonly content: ReactNode } | undefined
  /** What a click on the text highlights on the stage. */
  readonly subjects?: readonly Subject[] | undefined
  /** Set if screen readers get the same news in another way. */
  readonly isSilent?: boolean
  /** Undefined if the message can't be dismissed. */
  readonly onClose?: (() => void) | undefined
}

interface MessageAction {
  readonly label: string
  readonly isPrimary?: boolean
  run(): unknown
}

/** The messages of the mounted `Offer`s, in the order in which they appeared. */
export const offersStore = pageStore<ReadonlyMap<string, NarratorMessage>>(() => new Map())

/** Offers a message for as long as it is mounted. It is announced once, even if it is only listed. */
export function Offer(message: NarratorMessage): null {
  const page = usePage()
  const key = useId()
  useLayoutEffect(() => offersStore(page).setState((old) => new Map(old).set(key, message), true))
  useLayoutEffect(
    () => () =>
      offersStore(page).setState((old) => new Map([...old].filter(([id]) => id !== key)), true),
    [key],
  )
  const announcement = message.isSilent
    ? ''
    : [message.text, message.detail].filter(Boolean).join(' ')
  useEffect(() => void (announcement && announce(page, announcement)), [announcement])
  return null
}

const TONE_ORDER: readonly NarratorMessage['tone'][] = ['warn', 'busy', 'bad']

/** Sorts messages by rank, then by how bad they are, the newest first. An idle one is kept only alone. */
export function byUrgency(messages: Iterable<NarratorMessage>): readonly NarratorMessage[] {
  return [...messages]
    .reverse()
    .sort(
      (a, b) =>
        RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank) ||
        TONE_ORDER.indexOf(b.tone) - TONE_ORDER.indexOf(a.tone),
    )
    .filter(({ rank }, index) => index === 0 || rank !== 'idle')
}
