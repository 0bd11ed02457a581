import { Power, Trash2 } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { type Action, podNameOf } from '../../class/state'
import type { StudentClient } from '../../class/student-client'
import { Button } from '../base/button'

/** The whole seconds until a wall time, or 0 once it has passed. */
function useSecondsUntil(atMs: number): number {
  const [, setTicks] = useState(0)
  const seconds = Math.max(0, Math.ceil((atMs - Date.now()) / 1000))
  useEffect(() => {
    if (seconds === 0) return
    const timer = setInterval(() => setTicks((ticks) => ticks + 1), 250)
    return () => clearInterval(timer)
  }, [seconds])
  return seconds
}

/** The power buttons and pods of the teacher's cluster, while the class may break it. */
export function Targets({ client }: { readonly client: StudentClient }) {
  const { board, acted, status } = useStore(client.store)
  const seconds = useSecondsUntil(acted?.nextAtMs ?? 0)
  if (!board.targets || status !== 'connected') return null
  const { machines, pods } = board.targets
  // A disabled button would lose the keyboard's focus.
  const propsFor = (action: Action) => ({
    'aria-disabled': seconds > 0,
    onClick: () => seconds === 0 && client.act(action),
  })
  const isLate = acted?.isAccepted === false && seconds === 0
  return (
    <section className="class-offer" aria-label="Break the cluster" data-testid="targets">
      <p>
        <b role="status">Break your teacher's cluster, and watch the projector.</b>{' '}
        <span className="text-muted tabular-nums">
          {seconds > 0 && `Your next turn is in ${seconds} s.`}
          {isLate && 'Another student was faster. Choose again.'}
        </span>
      </p>
      <div className="class-targets">
        {machines.map(({ name, isOn }) => (
          <Button
            key={name}
            icon={Power}
            variant={isOn ? 'danger' : undefined}
            {...propsFor({ verb: isOn ? 'powerOff' : 'powerOn', target: name })}
          >
            Power {isOn ? 'off' : 'on'} {name}
          </Button>
        ))}
        {pods.map((key) => (
          <Button key={key} icon={Trash2} {...propsFor({ verb: 'deletePod', target: key })}>
            Delete {podNameOf(key)}
          </Button>
        ))}
      </div>
    </section>
  )
}
