// Records when a workload was down, so that the timeline shows it even if the app has no visitors.

import { isDown } from '../../lab/diagnosis/alarms'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { Outage } from '../../lab/inspections/history'
import type { Micros } from '../../sim/time'

const outagesMax = 200

/** Begins or ends an outage at `time`, if the diagnosis calls for it. */
export function updateOutages(
  outages: readonly Outage[],
  { entries }: Diagnosis,
  time: Micros,
): readonly Outage[] {
  const isOutage = entries.some((entry) => entry.type === 'workload' && isDown(entry))
  const open = outages.find(({ to }) => to === undefined)
  if (isOutage && !open) return [...outages, { from: time }].slice(-outagesMax)
  if (open && !isOutage) return [...outages.slice(0, -1), { ...open, to: time }]
  return outages
}
