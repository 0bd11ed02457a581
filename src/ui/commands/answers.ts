// The one search of the palette, Learn and Examples. Its code and its indexes load with the first query.
import { useEffect, useMemo, useState } from 'react'
import type { AnswerSearch, Found } from '#teaching/lessons/search/answer-search'
import type { Answer } from '#teaching/lessons/search/search-index'
import { supports } from '../session/capabilities'
import { usePage } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { hidesExamples, leaveExample } from '../session/teaching/open-example'

const ANSWERS_MAX = 8
const DOUBTFUL_ANSWERS_MAX = 3
const MANUAL_SECTIONS_MAX = 3
const NOTHING: Found = { answers: [], isDoubtful: false }
export const DOUBTFUL_HEADING = 'Nothing on exactly that. Closest:'
const NOT_SHOWN = 'No example or lesson shows this. The search works only in English.'

interface Searches {
  readonly shown: AnswerSearch
  /** Undefined while the manual's index loads, and on a site that has no manual. */
  readonly manual?: AnswerSearch | undefined
}

export interface FoundAnswers extends Found {
  /** The manual's sections. `answers` has the examples and steps. */
  readonly sections: readonly Answer[]
  readonly isLoading: boolean
  /** Says why there is no example or lesson. Undefined if there is one, and while the index loads. */
  readonly excuse?: string | undefined
}

/** Undefined if the user may open examples and lessons now. */
function restrictionOf({ home }: Page): string | undefined {
  if (hidesExamples(home))
    return 'During a challenge or an exam, the search finds no examples or lessons.'
  return supports(home.shown, 'lessons')
    ? undefined
    : 'Examples and lessons need a simulated cluster.'
}

export function useAnswers(query: string): FoundAnswers {
  const page = usePage()
  const [searches, setSearches] = useState<Searches>()
  const isAsked = query.trim() !== ''
  useEffect(() => {
    if (!isAsked) return
    void import('./search-indexes').then(async ({ loadShownIndex, loadManualIndex }) => {
      const shown = await loadShownIndex()
      setSearches({ shown })
      // Weighing the manual's words would delay the first answers.
      setSearches({ shown, manual: await loadManualIndex() })
    })
  }, [isAsked])
  return useMemo(() => {
    if (!isAsked || !searches) return { ...NOTHING, sections: [], isLoading: isAsked }
    const restriction = restrictionOf(page)
    const found = restriction ? NOTHING : searches.shown.find(query)
    const answers = found.answers.slice(0, found.isDoubtful ? DOUBTFUL_ANSWERS_MAX : ANSWERS_MAX)
    const sections = (searches.manual?.find(query).answers ?? [])
      .filter(({ id }) => /^(use|teach|reference)\//.test(id))
      .slice(0, MANUAL_SECTIONS_MAX)
    const excuse = answers[0] ? undefined : (restriction ?? NOT_SHOWN)
    return { ...found, answers, sections, isLoading: false, excuse }
  }, [isAsked, query, searches])
}

/** Plays an example, opens a lesson at its step, or opens the manual in a new tab. */
export function openAnswer(page: Page, { kind, id }: Answer): void {
  if (kind === 'example') void page.features.playExample?.({ id })
  else if (kind === 'step') void leaveExample(page).features.openStepAsAnswer?.(id)
  else open(`docs/${id}`, '_blank', 'noopener')
}
