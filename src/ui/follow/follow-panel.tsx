import { X } from 'lucide-react'
import { IconButton } from '../base/icon-button'
import { useStory } from '../session/story-state'

/** The panel that shows what an action caused (Follow), or what led to an object (Why). */
export default function FollowPanel() {
  const request = useStory((state) => state.request)
  if (!request) return null
  return (
    <section aria-label="Follow" className="flex h-full flex-col bg-surface" data-testid="follow">
      <header className="flex items-start justify-between gap-2 px-4 pt-3">
        <h2 className="text-muted">
          {request.question === 'follow' ? 'What did this cause?' : 'What led to this?'}
        </h2>
        <IconButton icon={X} label="Close Follow" onClick={useStory.getState().close} />
      </header>
    </section>
  )
}
