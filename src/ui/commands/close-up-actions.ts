// The actions that open a card's close-up.

import { ScanSearch, Tags } from 'lucide-react'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { findObject } from '../kinds/cluster/related'
import { parseComponentKey } from '../kinds/machine/component-catalog'
import { concernsScript } from '../kinds/others/scripts'
import { supported } from '../session/capabilities'
import { partsOfPath, pathOfSubject } from '../session/objects/object-path'
import type { Capability, Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'
import type { Subject } from '../session/subject'
import {
  directionStore,
  OPENED_COMPONENTS,
  openCloseUp,
  stageView,
  toggleTables,
} from '../session/view/direction-state'
import { select } from '../session/view/ui-state'
import type { ObjectAction } from './action'
import { workloadAt } from './workloads/workload'

/** The close-ups that can draw from API objects alone. */
const API_ONLY_KINDS: readonly CloseUp['kind'][] = [
  'pod',
  'service',
  'configuration',
  'claim',
  'labels',
]

/** The close-ups of the core group's resources. */
const KINDS_BY_RESOURCE: { readonly [resource: string]: CloseUp['kind'] } = {
  pods: 'pod',
  services: 'service',
  configmaps: 'configuration',
  secrets: 'configuration',
  persistentvolumeclaims: 'claim',
  persistentvolumes: 'claim',
}

/** The built-in resources that have a pod's labels or a selector of pods, other than workloads. */
const LABELED_RESOURCES = [
  '/pods',
  '/services',
  'policy/poddisruptionbudgets',
  'networking.k8s.io/networkpolicies',
]

export const needsOfCloseUp = ({ kind }: CloseUp): Capability | undefined =>
  API_ONLY_KINDS.includes(kind) ? undefined : 'xray'

/** The latest close-up that the user opened, and its card. Only that one takes the keyboard focus. */
export const closeUpOpenerStore = sessionStore<{ closeUp?: CloseUp; card?: Subject }>(() => ({}))

/** Undefined if the subject has no close-up. */
function closeUpOf(session: Session, subject: Subject): CloseUp | undefined {
  if (subject.kind === 'provider') return { kind: 'cloud' }
  if (subject.kind === 'component') {
    const ref = parseComponentKey(subject.key)
    const kinds = Object.keys(OPENED_COMPONENTS) as CloseUp['kind'][]
    const kind = kinds.find((each) => OPENED_COMPONENTS[each] === ref?.component)
    return kind && { kind, machine: ref?.machine }
  }
  const path = pathOfSubject(subject) ?? ''
  const parts = partsOfPath(path)
  if (!parts) return undefined
  const { group, resource, namespace, name } = parts
  const objects = { type: 'objects', resource, namespace, name } as const
  const object = findObject(session, path)
  if (object && concernsScript(object)) return { kind: 'controller', objects }
  const kind = group === '' ? KINDS_BY_RESOURCE[resource] : undefined
  if (kind) return { kind, objects }
  const isReconciled = workloadAt(path) || resource === 'horizontalpodautoscalers'
  return isReconciled ? { kind: 'controller', objects } : undefined
}

function openFromCard(session: Session, closeUp: CloseUp, card: Subject): void {
  const { page } = session
  select(page, undefined)
  if (stageView(page) === 'tables') toggleTables(page)
  openCloseUp(page, closeUp)
  closeUpOpenerStore(session).setState({
    closeUp: directionStore(page).getState().shown.open,
    card,
  })
}

/** Returns Open close-up, or no action if the subject has no close-up in this session. */
export function closeUpActions(session: Session, card: Subject): readonly ObjectAction[] {
  const closeUp = closeUpOf(session, card)
  if (!closeUp) return []
  const action: ObjectAction = {
    id: 'close-up',
    label: 'Open close-up',
    icon: ScanSearch,
    section: 'look',
    needs: needsOfCloseUp(closeUp),
    run: () => openFromCard(session, closeUp, card),
  }
  return supported(session, [action])
}

/** Returns Show labels, or no action if the subject has neither a pod's labels nor a selector of pods. */
export function labelsActions(session: Session, card: Subject): readonly ObjectAction[] {
  const path = pathOfSubject(card) ?? ''
  const parts = partsOfPath(path)
  if (!parts) return []
  const { group, resource, namespace, name } = parts
  if (!workloadAt(path) && !LABELED_RESOURCES.includes(`${group}/${resource}`)) return []
  const objects = { type: 'objects', resource, namespace, name } as const
  const run = () => openFromCard(session, { kind: 'labels', objects }, card)
  return [{ id: 'labels', label: 'Show labels', icon: Tags, section: 'look', run }]
}
