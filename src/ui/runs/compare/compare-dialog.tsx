import { useEffect, useState } from 'react'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { clockText } from '../../base/time'
import { usePage, useRun, useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { openDialog } from '../../session/view/ui-state'
import { ChangeRow } from './change-row'
import {
  type ComparedMoment,
  changesBetween,
  type MomentChange,
  type MomentChanges,
} from './changes'

/** The dialog that lists what changed between the earlier moment on the stage and the present. */
export default function CompareDialog() {
  const page = usePage()
  const session = useSession()
  const present = useRun((run) => (run.isRewind ? run.present : undefined))
  const [compared, setCompared] = useState<Compared>()
  useEffect(() => {
    let isCurrent = true
    if (present) {
      const show = ([before, after]: readonly [ComparedMoment, ComparedMoment]) => {
        if (isCurrent) setCompared({ before, after, ...changesBetween(before, after) })
      }
      // Ignore errors: if either session closes during the comparison, the dialog closes with it.
      Promise.all([momentOf(session), momentOf(present)]).then(show, () => undefined)
    }
    return () => {
      isCurrent = false
    }
  }, [session, present])
  if (!present) return null
  return (
    <DialogFrame title="Compare with the present" wide onClose={() => openDialog(page, undefined)}>
      <div className="grid gap-4 text-sm" data-testid="comparison-with-present">
        {compared ? <Comparison {...compared} /> : <p className="text-muted">Comparing…</p>}
      </div>
    </DialogFrame>
  )
}

interface Compared extends MomentChanges {
  readonly before: ComparedMoment
  readonly after: ComparedMoment
}

async function momentOf({ engine: { lab } }: Session): Promise<ComparedMoment> {
  const [{ objects: userObjects }, pods, nodes] = await Promise.all([
    lab.run(Number.POSITIVE_INFINITY),
    lab.objects(['Pod']),
    lab.objects(['Node']),
  ])
  const { time } = await lab.state()
  return { time, userObjects, pods, nodes }
}

function Comparison({ before, after, userObjects, podsAndNodes }: Compared) {
  const isSame = userObjects.length + podsAndNodes.length === 0
  return (
    <>
      <p className="text-muted">
        What changed from {clockText(before.time, 0)} to the present, {clockText(after.time, 0)}.
      </p>
      {isSame && <p>No objects, pods or nodes changed.</p>}
      <ChangeList title="Your objects" changes={userObjects} />
      <ChangeList title="Pods and nodes" changes={podsAndNodes} />
    </>
  )
}

/** The most rows listed in one section. Further changes are only counted. */
const ROWS_MAX = 100

interface ListProps {
  readonly title: string
  readonly changes: readonly MomentChange[]
}

function ChangeList({ title, changes }: ListProps) {
  if (changes.length === 0) return null
  const more = changes.length - ROWS_MAX
  return (
    <section aria-label={title}>
      <h3 className="mb-1 font-semibold">{title}</h3>
      <ul className="grid gap-1">
        {changes.slice(0, ROWS_MAX).map((change) => (
          <ChangeRow key={`${change.title} ${change.verb}`} change={change} />
        ))}
      </ul>
      {more > 0 && <p className="mt-1 text-muted">And {more} more.</p>}
    </section>
  )
}
