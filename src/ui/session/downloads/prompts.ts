// The questions that downloads ask the user. `DownloadDialog` shows the first one.

import type { Page } from '../owners/page'
import { pageStore } from '../owners/stores'

export interface ConsentQuestion {
  readonly kind: 'consent'
  readonly url: string
  readonly site: string
  /** The host that the page will contact. Undefined if its own server fetches from a mirror. */
  readonly server: string | undefined
  /** False if a link, a run file or a lesson started the download. */
  readonly isUserInitiated: boolean
  /** True for an `#open=` link. */
  readonly isLinked: boolean
  readonly isWorkshop?: boolean | undefined
}

/** Asks for the content of a file that couldn't be fetched. */
export interface FileQuestion {
  readonly kind: 'file'
  readonly url: string
  readonly reason: string
}

/** The file, if the user supplied one. Otherwise whether the user agreed. */
export type PromptAnswer = boolean | Pick<Blob, 'size' | 'arrayBuffer'>

export type Prompt = (ConsentQuestion | FileQuestion) & {
  readonly id: number
  answer(answer: PromptAnswer): void
}

export const downloadPromptsStore = pageStore<{ readonly prompts: readonly Prompt[] }>(() => ({
  prompts: [],
}))

let lastId = 0

/** Queues a question. Resolves to false if `signal` aborts first. */
export function ask(
  page: Page,
  question: ConsentQuestion | FileQuestion,
  signal: AbortSignal,
): Promise<PromptAnswer> {
  if (signal.aborted) return Promise.resolve(false)
  return new Promise((resolve) => {
    const id = ++lastId
    const answer = (value: PromptAnswer) => {
      downloadPromptsStore(page).setState(({ prompts }) => ({
        prompts: prompts.filter((prompt) => prompt.id !== id),
      }))
      resolve(value)
    }
    signal.addEventListener('abort', () => answer(false))
    downloadPromptsStore(page).setState(({ prompts }) => ({
      prompts: [...prompts, { ...question, id, answer }],
    }))
  })
}

/** Answers the open question for a file with a dropped one. Returns false if none is open. */
export function supplyDroppedFile(
  page: Page,
  [file]: readonly Exclude<PromptAnswer, boolean>[],
): boolean {
  const [prompt] = downloadPromptsStore(page).getState().prompts
  if (!file || prompt?.kind !== 'file') return false
  prompt.answer(file)
  return true
}
