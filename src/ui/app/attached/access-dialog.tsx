import { DialogFrame } from '../../base/controls/dialog-frame'
import type { BlindSpot } from './banner-text'

interface Props {
  readonly blindSpots: readonly BlindSpot[]
  onClose(): void
}

/** Lists the kinds that the page can't show completely, by reason. */
export default function AccessDialog({ blindSpots, onClose }: Props) {
  return (
    <DialogFrame title="What the page can't see" onClose={onClose}>
      <div className="grid gap-4 text-sm" data-testid="attach-access-list">
        <p className="text-muted">Objects of these kinds may exist although they aren't shown.</p>
        {blindSpots.map(({ reason, resources }) => (
          <div key={reason}>
            <h3 className="mb-1.5 font-semibold wrap-anywhere">{reason}</h3>
            <ul className="font-mono text-xs leading-5 wrap-anywhere">
              {resources.map((resource) => (
                <li key={resource}>{resource}</li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </DialogFrame>
  )
}
