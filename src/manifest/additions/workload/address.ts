import type { StatefulSet } from '#engine/api/generated/apps-v1'
import { isStandIn } from '#engine/lab/calls/stand-in-images'
import type { AppIndex } from '../app-index'
import { service } from '../builders'
import { type AdditionEntry, noted, plain, unknown } from '../draft'
import type { FileWorkload } from '../workload'
import { editWorkload, labelPods, needsDatabase, sharedLabels } from './edit-workload'

/** The ports of web frameworks, which a Service offers as port 80. */
const webPorts = [3000, 5000, 8000, 8080]

/** The name of the headless Service that a StatefulSet names. Undefined if it exists, or none is named. */
function missingServiceName(
  appIndex: AppIndex,
  { object, namespace }: FileWorkload,
): string | undefined {
  const name = (object as StatefulSet).spec?.serviceName
  return name && !appIndex.find('Service', name, namespace) ? name : undefined
}

/** Returns a new Service for a workload whose pods have labels, with its name and its port. */
export function newService(
  appIndex: AppIndex,
  workload: FileWorkload,
  { selector = workload.selector, isNameTabStop = true },
) {
  const headless = missingServiceName(appIndex, workload)
  const free = appIndex.metadata(workload.name, ['Service'], workload.namespace)
  const metadata = {
    ...free,
    name: headless ?? (isNameTabStop ? free.name : plain<string>(free.name)),
  }
  const target = workload.port
  const isMapped = !headless && !workload.store && webPorts.includes(target ?? 8080)
  const port = isMapped ? 80 : (target ?? 8080)
  const own = target ?? noted('Type the port on which your code listens', unknown(8080))
  const added = service(metadata, {
    clusterIP: headless && noted('Gives each pod a name of its own', 'None'),
    selector: noted('Sends requests to pods with these labels', selector),
    ports: [
      isMapped
        ? noted('Callers use port, and pods get targetPort', { port, targetPort: own })
        : { port: own },
    ],
  })
  return { object: noted('One name and address for the pods', added), name: metadata.name, port }
}

function refusalOf(appIndex: AppIndex, workload: FileWorkload): string | false {
  const [existing] = appIndex.servicesOf(workload)
  if (existing && !missingServiceName(appIndex, workload))
    return `It has the Service ${existing.metadata.name}`
  const mayListen = workload.port || (isStandIn(workload.main) && !workload.isBatch)
  return !mayListen && 'Its container has no port'
}

export const address = (appIndex: AppIndex, workload: FileWorkload): AdditionEntry => ({
  id: 'service',
  label: 'An address',
  term: 'Service',
  kinds: ['Service'],
  disabled: refusalOf(appIndex, workload),
  draft() {
    const { selector, edits } = labelPods(appIndex, workload)
    const following = [newService(appIndex, workload, { selector }).object]
    const shared = sharedLabels(appIndex, workload)
    const warnings = [
      needsDatabase(appIndex, workload),
      shared && `${shared}, which gets requests too.`,
    ]
    return editWorkload(appIndex, workload, { noun: 'an address', edits, following, warnings })
  },
})

/** An Ingress needs a Service. For a web app without one, returns a disabled Ingress entry that explains this. */
export function hostNameHint(appIndex: AppIndex, workload: FileWorkload): readonly AdditionEntry[] {
  if (workload.store || refusalOf(appIndex, workload)) return []
  const entry = { id: 'ingress', label: 'A host name', term: 'Ingress', kinds: ['Ingress'] }
  return [{ ...entry, disabled: 'Add an address first', draft: () => ({ summary: '' }) }]
}
