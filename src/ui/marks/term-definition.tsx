import type { Term } from '#teaching/lessons/terms/term'

/** The search's answer to a question such as “What is a Service?”. */
export function TermDefinition({ term }: { readonly term: Term }) {
  return (
    <p className="rounded-lg bg-grey-soft px-2.5 py-2 text-sm" data-term={term.name}>
      {term.definition}
    </p>
  )
}
