import { usePage } from '../session/owners/contexts'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'
import { storyStore } from '../session/teaching/story-state'

interface Props {
  /** Undefined for an Event, which has no story. */
  readonly step?: number | undefined
  readonly text: string
}

/** Opens Explain on one row of a list. `text` is the row's sentence. */
export function StoryButton({ step, text }: Props) {
  const { explain } = storyStore(usePage()).getState()
  const isHidden = spoilersStore.use(hidesExplanations)
  if (step === undefined || isHidden) return null
  return (
    <button
      type="button"
      className="btn btn-quiet h-[1.85em] shrink-0 px-1.5 text-[length:inherit] text-accent"
      aria-label={`Explain this: ${text}`}
      onClick={() => explain({ type: 'step', id: step })}
    >
      Explain this
    </button>
  )
}
