// Recognizes a question for a term's meaning, such as “What is a Service?”.
import type { Term } from '../terms/term'
import { wordsIn } from './search-index'

const OPENING = /^((what (is|are|does|do)|whats|explain|define) )?((an?|the) )?/
const ENDING = /( (in )?(kubernetes|k8s))?( (mean|do|for))?$/

const keyOf = (name: string) => wordsIn(name).join('')

/** Returns a function that finds the term for which a query asks, by any of its names, also in the plural. */
export function termFinder(terms: readonly Term[]): (query: string) => Term | undefined {
  const byName = new Map(
    terms.flatMap((term) =>
      [term.name, ...term.otherNames].map((name) => [keyOf(name), term] as const),
    ),
  )
  return (query) => {
    const rest = wordsIn(query).join(' ').replace(OPENING, '')
    const names = [rest, rest.replace(ENDING, '')].map(keyOf)
    const singulars = names.flatMap((name) => [
      name.replace(/s$/, ''),
      name.replace(/es$/, ''),
      name.replace(/ies$/, 'y'),
    ])
    return [...names, ...singulars].map((name) => byName.get(name)).find(Boolean)
  }
}
