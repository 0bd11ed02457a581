import { ArrowLeft } from 'lucide-react'
import { Button } from '../base/controls/button'
import { usePage } from '../session/owners/contexts'
import { lessonStore } from '../session/teaching/open-lesson'
import { goBack } from './way-back'

/** Is absent unless a search's answer or an example's link opened the lesson. */
export function WayBackButton({ className }: { readonly className?: string }) {
  const page = usePage()
  if (!lessonStore.use((state) => state.wayBack)) return null
  return (
    <Button
      variant="quiet"
      icon={ArrowLeft}
      className={className}
      onClick={() => void goBack(page)}
      data-testid="lesson-way-back"
    >
      Back to my cluster
    </Button>
  )
}
