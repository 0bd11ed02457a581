import { BookText, GraduationCap, Play } from 'lucide-react'
import type { Answer } from '#teaching/lessons/search/search-index'

const KINDS = {
  example: [Play, 'Example'],
  step: [GraduationCap, 'Lesson'],
  manual: [BookText, 'Manual'],
} as const

/** A result of the search: what it is, its title, and one line on what it will show. */
export function AnswerText({ answer }: { readonly answer: Answer }) {
  const [Icon, label] = KINDS[answer.kind]
  return (
    <span className="grid min-w-0 flex-1 grid-cols-[auto_minmax(0,1fr)_auto] items-center gap-x-2.5 text-left text-[13px]">
      <Icon size={15} aria-hidden className="row-span-2 text-accent" />
      <span className="truncate font-medium">{answer.title}</span>
      <span className="text-xs text-muted">{label}</span>
      <span className="col-span-2 truncate text-xs text-muted">{answer.summary}</span>
    </span>
  )
}
