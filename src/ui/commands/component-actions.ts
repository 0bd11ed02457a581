import { Hammer } from 'lucide-react'
import { componentProcess, parseComponentKey } from '../kinds/machine/component-catalog'
import type { Session } from '../session/session'
import type { ObjectAction } from './action'
import { killProcess } from './machine-commands'

/** The actions for a component on a machine. */
export function componentActions(session: Session, key: string): readonly ObjectAction[] {
  const ref = parseComponentKey(key)
  const machine = session.lab.get()?.machines.find(({ id }) => id === ref?.machine)
  if (!ref || !machine) return []
  const process = componentProcess(machine, ref.component)
  return [
    {
      id: 'kill',
      label: 'Kill',
      icon: Hammer,
      section: 'power',
      danger: true,
      primary: true,
      disabled: process?.state === 'running' ? undefined : 'Not running',
      run: () => void killProcess(session, machine.id, process?.name ?? ref.component),
    },
  ]
}
