import {
  ArrowDownToLine,
  CircleArrowUp,
  CloudCheck,
  CloudOff,
  Hourglass,
  Power,
  RouteOff,
  SquarePlus,
  Trash2,
} from 'lucide-react'
import { managedOf } from '#engine/lab/spec/spec'
import type { MachineState } from '#engine/lab/state'
import { compareNaturally } from '#engine/std/natural-order'
import type { Session } from '../../session/owners/session'
import { type ObjectAction, submenu } from '../action'
import { setDialog } from '../dialog-state'
import { isRented } from './machine-commands'
import {
  deleteInstance,
  deleteRoute,
  setCloudApi,
  startInstance,
  stopInstance,
  upgradeMasters,
} from './provider-commands'

/** The actions for the cloud provider: API faults, lost routes, upgrading the masters and adding a worker. */
export function providerActions(session: Session): readonly ObjectAction[] {
  const api = session.lab.get()?.provider?.api
  if (api === undefined) return []
  const section = 'network'
  const restore: ObjectAction = {
    id: 'api-ok',
    label: 'Restore API',
    icon: CloudCheck,
    section,
    primary: true,
    run: () => void setCloudApi(session, 'ok'),
  }
  const fail: ObjectAction = {
    id: 'api-failing',
    label: 'Fail API',
    icon: CloudOff,
    section,
    primary: true,
    danger: true,
    run: () => void setCloudApi(session, 'failing'),
  }
  const throttle: ObjectAction = {
    id: 'api-throttled',
    label: 'Throttle API',
    icon: Hourglass,
    section,
    primary: true,
    danger: true,
    run: () => void setCloudApi(session, 'throttled'),
  }
  const add: ObjectAction = {
    id: 'add-worker',
    label: 'Add worker…',
    icon: SquarePlus,
    section: 'object',
    run: () => setDialog(session.page, { kind: 'add-worker' }),
  }
  const upgrade: ObjectAction = {
    id: 'upgrade-masters',
    label: 'Upgrade masters',
    icon: CircleArrowUp,
    section: 'object',
    run: () => void upgradeMasters(session),
  }
  return [
    ...(api === 'ok' ? [] : [restore]),
    ...(api === 'failing' ? [] : [fail]),
    ...(api === 'throttled' ? [] : [throttle]),
    ...routeActions(session),
    ...(managedOf(session.spec) === 'plain' ? [] : [upgrade]),
    add,
  ]
}

const ROUTE_CHOICES_MAX = 100

/** A submenu with each node that has a route. Empty if there is none. */
function routeActions(session: Session): readonly ObjectAction[] {
  const targets = new Set(session.lab.get()?.provider?.routes.map(({ target }) => target))
  const base = { icon: RouteOff, section: 'network', danger: true } as const
  const choices = [...targets]
    .sort(compareNaturally)
    .slice(0, ROUTE_CHOICES_MAX)
    .map((node) => ({
      ...base,
      id: `delete-route-${node}`,
      label: `To the pods on ${node}`,
      run: () => void deleteRoute(session, node),
    }))
  return choices[0]
    ? [submenu({ ...base, id: 'delete-route', label: 'Delete route' }, choices)]
    : []
}

/**
 * The actions that a cloud console offers for an instance: start, stop and delete. Empty if the
 * machine is not rented.
 */
export function instanceActions(
  session: Session,
  { id, power, role }: MachineState,
): ObjectAction[] {
  if (!isRented(session, id)) return []
  const section = 'provider'
  const start: ObjectAction = {
    id: 'start-instance',
    label: 'Start instance',
    icon: Power,
    section,
    run: () => void startInstance(session, id),
  }
  const stop: ObjectAction = {
    id: 'stop-instance',
    label: 'Stop instance',
    icon: ArrowDownToLine,
    section,
    disabled: power === 'shutting-down' ? 'Shutting down' : undefined,
    run: () => void stopInstance(session, id),
  }
  const remove: ObjectAction = {
    id: 'delete-instance',
    label: 'Delete instance…',
    icon: Trash2,
    section,
    danger: true,
    run: () =>
      setDialog(session.page, {
        kind: 'confirm',
        title: `Delete instance ${id}?`,
        text: `This permanently deletes ${id} and its disk at the provider. Its Node object is deleted soon after. You can't undo this.`,
        submitLabel: `Delete ${id}`,
        run: () => void deleteInstance(session, id),
      }),
  }
  return [power === 'off' ? start : stop, ...(role === 'worker' ? [remove] : [])]
}
