// Downloads the search's two indexes, each once.
import shownIndexUrl from 'virtual:search-index'
import { fetchSiteFile } from '#page-loader/site-files'
import { AnswerSearch } from '#teaching/lessons/search/answer-search'

let shown: Promise<AnswerSearch> | undefined
let manual: Promise<AnswerSearch | undefined> | undefined

/** The index of examples and lessons. The download outlasts an outage. */
export function loadShownIndex(): Promise<AnswerSearch> {
  shown ??= fetchSiteFile(shownIndexUrl).then((json) => new AnswerSearch(JSON.parse(json)))
  return shown
}

/** Resolves to undefined if the site has no manual. The next search then tries again. */
export function loadManualIndex(): Promise<AnswerSearch | undefined> {
  manual ??= fetch('docs/search.json')
    .then(async (response) => new AnswerSearch(await response.json()))
    .catch(() => (manual = undefined))
  return manual
}
