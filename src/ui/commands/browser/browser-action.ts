import { Globe } from 'lucide-react'
import type { Session } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import type { ObjectAction } from '../action'
import { focusNextPage } from './browser-commands'

/** The action that opens a Service, an Ingress, a Gateway, a pod or the URL of the visitors. */
export function browserAction(
  session: Session,
  target: Subject | string,
  disabled?: string,
): ObjectAction {
  return {
    id: 'open-in-browser',
    opensPanel: true,
    needs: 'traffic',
    label: 'Open in browser',
    icon: Globe,
    section: 'pod',
    primary: true,
    disabled,
    run: () => {
      focusNextPage(session)
      void import('./open-target').then((code) => code.openTarget(session, target))
    },
  }
}
