import { useState } from 'react'
import { compareNaturally } from '#engine/std/natural-order'
import { Button } from '../../base/controls/button'
import { confirmAndDrain } from '../../commands/machines/confirm-drain'
import { setZonePower } from '../../commands/machines/zone-power'
import { useSession } from '../../session/owners/contexts'

/** The two experiments that a copy is made for. `onStart` is called before either begins. */
export function NextSteps({ onStart }: { onStart(): void }) {
  const session = useSession()
  const machines = session.lab.get()?.machines ?? []
  const workers = machines.filter(({ role, power }) => role === 'worker' && power === 'on')
  const zones = [...new Set(workers.flatMap(({ zone }) => zone || []))].sort()
  return (
    <>
      <Experiment
        label="Try a zone outage"
        action="Power off"
        choices={zones}
        testId="copy-zone"
        run={(zone) => {
          onStart()
          void setZonePower(session, zone, 'off')
        }}
      />
      <Experiment
        label="Try draining a node"
        action="Drain"
        choices={workers.map(({ id }) => id).sort(compareNaturally)}
        testId="copy-drain"
        run={(node) => {
          onStart()
          confirmAndDrain(session, node)
        }}
      />
    </>
  )
}

interface ExperimentProps {
  readonly label: string
  readonly action: string
  readonly choices: readonly string[]
  readonly testId: string
  run(choice: string): void
}

/** Renders nothing if there are no choices. */
function Experiment({ label, action, choices, testId, run }: ExperimentProps) {
  const [chosen, setChosen] = useState<string>()
  const choice = chosen ?? choices[0]
  if (choice === undefined) return null
  return (
    <div className="flex items-end gap-1.5">
      <label className="grid gap-1 text-[13px] font-medium">
        {label}
        <select
          className="h-8 max-w-52 field px-2 text-sm font-normal"
          value={choice}
          onChange={(event) => setChosen(event.target.value)}
        >
          {choices.map((each) => (
            <option key={each} value={each} translate="no">
              {each}
            </option>
          ))}
        </select>
      </label>
      <Button className="h-8" data-testid={testId} onClick={() => run(choice)}>
        {action}
      </Button>
    </div>
  )
}
