import { useId } from 'react'
import { Button } from '../../base/controls/button'
import { setDialog } from '../../commands/dialog-state'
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

/** Offers to delete an object and apply again. Says what is lost, and asks first if that is data. */
export default function RecreateButton({ path, onRecreate }: Props) {
  const { cluster, page } = useSession()
  const lossId = useId()
  const isSimulated = useCapability('directWrites')
  const isPast = useRun((run) => run.isRewind)
  const isHidden = spoilersStore.use(hidesExplanations)
  const isChallenge = lessonStore.use(({ open }) => open?.lesson.isChallenge)
  const recreation = planRecreation(cluster, path)
  if (!recreation || !isSimulated || isPast || isHidden || isChallenge) return null
  const press = () => {
    // A claim may have been bound since the last render.
    const { kind, name, loss, losesData } = planRecreation(cluster, path) ?? recreation
    if (!losesData) return onRecreate(path)
    setDialog(page, {
      kind: 'confirm',
      title: `Delete ${kind} ${name}, and apply again?`,
      text: `${loss} You can't undo this.`,
      submitLabel: 'Delete and apply',
      run: () => onRecreate(path),
    })
  }
  return (
    <div className="my-1 flex flex-wrap items-center gap-x-2 gap-y-1 text-xs text-muted">
      <Button className="h-7 px-2 text-xs" aria-describedby={lossId} onClick={press}>
        Delete and apply{recreation.losesData && '…'}
      </Button>
      <span id={lossId} data-testid="recreation-loss">
        Only a new {recreation.kind} can have this change. {recreation.loss}
      </span>
    </div>
  )
}
