// `minikube addons`: creates and deletes the objects of the add-ons that a new cluster can have.

import type { Deployment } from '../../../api/generated/apps-v1'
import { type KubeObject, resourcePath } from '../../../api/object'
import { DAEMONSETS, DEPLOYMENTS, NAMESPACES, PODS } from '../../../api/resources'
import type { ApiResponse } from '../../../client/request'
import { type Task, wait } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import type { Process } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'
import { bodyOf, statusOf } from '../../kubectl/failure'
import { poll } from '../installer/poll'
import type { MinikubeCall } from './host'
import { type AddOn, type AddonObjects, type MinikubeHost, primaryNode } from './host'
import { formatTable } from './table'

const foregroundDeletion = {
  apiVersion: 'v1',
  kind: 'DeleteOptions',
  propagationPolicy: 'Foreground',
}

type Manifest = AddonObjects[number]

export function* addons(call: MinikubeCall): Task<number> {
  const { host, process, flags } = call
  const [verb, name, ...others] = flags.operands
  const all = host.addOns(primaryNode(host)?.ip)
  if (verb === 'list') {
    const rows = [['ADDON NAME', 'STATUS']]
    for (const [name, addOn] of Object.entries(all)) rows.push([name, yield* stateOf(host, addOn)])
    yield* process.print(formatTable(rows))
    return 0
  }
  if ((verb !== 'enable' && verb !== 'disable') || name === undefined || others.length > 0) {
    throw new CliFailure('usage: minikube addons (list | enable NAME | disable NAME)')
  }
  yield* setAddOn(call, name, verb)
  return 0
}

export function* setAddOn(
  { host, process }: MinikubeCall,
  name: string,
  verb: 'enable' | 'disable',
): Task<void> {
  const all = host.addOns(primaryNode(host)?.ip)
  if (!Object.hasOwn(all, name)) {
    const names = Object.keys(all).join(', ')
    const gap = refusedGap(
      'operand',
      name,
      `Kubarium doesn't simulate the addon ${name}. It has ${names}.`,
    )
    throw new CliFailure({
      ...gap,
      isDisplayOnly: ['dashboard', 'headlamp', 'yakd'].includes(name),
    })
  }
  const addOn = all[name] as AddOn | string
  if (typeof addOn === 'string') throw new CliFailure(refusedGap('operand', name, addOn))
  yield* verb === 'enable' ? enable(host, process, addOn) : disable(host, process, addOn)
  yield* process.print(`The '${name}' addon is ${verb}d\n`)
  if (verb === 'enable' && addOn.note) yield* process.print(`${addOn.note}\n`)
}

/** An add-on counts as enabled if its Deployment exists, or else its first object. */
function* stateOf(host: MinikubeHost, addOn: AddOn | string): Task<string> {
  if (typeof addOn === 'string') return 'unavailable'
  const main = deploymentOf(addOn) ?? (addOn.manifests[0] as Manifest)
  return (yield* get(host, main)) ? 'enabled' : 'disabled'
}

const deploymentOf = ({ manifests }: AddOn) => manifests.find(([ref]) => ref === DEPLOYMENTS)

function* enable(host: MinikubeHost, process: Process, addOn: AddOn): Task<void> {
  for (const manifest of addOn.manifests) yield* create(host, manifest)
  const deployment = deploymentOf(addOn)
  if (!addOn.whenReady || !deployment) return
  yield* poll(process, `${kindAndName(deployment)} to have a ready pod`, function* () {
    const found = (yield* get(host, deployment)) as Deployment | undefined
    return Boolean(found?.status?.readyReplicas)
  })
  for (const manifest of addOn.whenReady) yield* create(host, manifest)
}

/**
 * Deletes the workloads before their roles, which the pods need until they have stopped. Waits for
 * a namespace too, because nothing can be created in a terminating one.
 */
function* disable(host: MinikubeHost, process: Process, addOn: AddOn): Task<void> {
  const { manifests, whenReady = [] } = addOn
  const isWorkload = ([ref]: Manifest) => ref === DEPLOYMENTS || ref === DAEMONSETS || ref === PODS
  const others = manifests.filter((manifest) => !isWorkload(manifest)).reverse()
  for (const manifest of [...whenReady, ...manifests.filter(isWorkload), ...others]) {
    const body = isWorkload(manifest) ? foregroundDeletion : undefined
    const path = pathOf(manifest)
    const response = yield* wait(host.server.send({ method: 'DELETE', path, body }))
    if (!hasReason(response, 'NotFound')) bodyOf(response)
    if (!isWorkload(manifest) && manifest[0] !== NAMESPACES) continue
    yield* poll(process, `${kindAndName(manifest)} to be deleted`, function* () {
      return !(yield* get(host, manifest))
    })
  }
}

/** Creates an object unless it exists. The user's changes to an existing object are kept. */
function* create(host: MinikubeHost, manifest: Manifest): Task<void> {
  if (yield* get(host, manifest)) return
  const [ref, body] = manifest
  const path = resourcePath(ref, { namespace: (body as KubeObject).metadata.namespace })
  const request = { method: 'POST', path, body, userAgent: 'minikube' } as const
  const response = yield* wait(host.server.send(request))
  if (!hasReason(response, 'AlreadyExists')) bodyOf(response)
}

/** Returns the stored object. Undefined if it doesn't exist. */
function* get(host: MinikubeHost, manifest: Manifest): Task<unknown> {
  const response = yield* wait(host.server.send({ method: 'GET', path: pathOf(manifest) }))
  return hasReason(response, 'NotFound') ? undefined : bodyOf(response)
}

const pathOf = ([ref, object]: Manifest) => resourcePath(ref, (object as KubeObject).metadata)

const kindAndName = ([ref, object]: Manifest) =>
  `${ref.kind} ${(object as KubeObject).metadata.name}`

const hasReason = ({ status, body }: ApiResponse, reason: string) =>
  status >= 400 && statusOf(status, body).reason === reason
