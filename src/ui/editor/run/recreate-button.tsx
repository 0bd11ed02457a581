import { useId } from 'react'
import { Button } from '../../base/controls/button'
import { useCapability } from '../../session/capabilities'
import { useRun, useSession } from '../../session/owners/contexts'
import { lessonStore } from '../../session/teaching/open-lesson'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { planRecreation } from './recreation'

interface Props {
  /** The API path of the object that the API server has refused to change. */
  readonly path: string
  onRecreate(path: string): void
}

/** Offers to delete an object and apply again. Says what is lost. */
export default function RecreateButton({ path, onRecreate }: Props) {
  const { cluster } = useSession()
  const lossId = useId()
  const isSimulated = useCapability('directWrites')
  const isPast = useRun((run) => run.isRewind)
  const isHidden = spoilersStore.use(hidesExplanations)
  const isChallenge = lessonStore.use(({ open }) => open?.lesson.isChallenge)
  const recreation = planRecreation(cluster, path)
  if (!recreation || !isSimulated || isPast || isHidden || isChallenge) return null
  const { title, effects, losses } = recreation
  return (
    <div className="my-1 flex flex-wrap items-center gap-x-2 gap-y-1 text-xs text-muted">
      <Button
        className="h-7 px-2 text-xs"
        aria-describedby={lossId}
        onClick={() => onRecreate(path)}
      >
        Delete and apply{losses.length > 0 && '…'}
      </Button>
      <span id={lossId} data-testid="recreation-loss">
        To get this change, {title} must be created again. {[...losses, effects].join(' ')}
      </span>
    </div>
  )
}
