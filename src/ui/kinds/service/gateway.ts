// Status summaries for the Gateway API: GatewayClass, Gateway, HTTPRoute and GRPCRoute.
import type { Gateway, GatewayClass, GRPCRoute, HTTPRoute } from '#engine/api/generated/gateway-v1'
import { gatewayAddresses, routeServices } from '#engine/lab/entrances/addresses'
import { formatCount, formatList } from '../../base/words'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { Detail, Kind, Status } from '../kind'
import { conditionOf, withReason } from '../objects/conditions'

const apiVersion = 'gateway.networking.k8s.io/v1'

export const gatewayClass = {
  status(object) {
    const accepted = conditionOf(object, 'Accepted')
    const controller = object.spec?.controllerName
    if (accepted?.status === 'True') {
      const sentence = `The controller ${controller} serves Gateways of this class.`
      return { tone: 'green', word: 'Accepted', sentence }
    }
    const sentence = `The controller ${controller} hasn't accepted it, so its Gateways get no address.`
    return accepted?.status === 'False'
      ? { tone: 'red', word: accepted.reason ?? 'Not accepted', sentence: rejectedText(accepted) }
      : { tone: 'amber', word: 'Pending', sentence }
  },
} satisfies Kind<GatewayClass>

const rejectedText = (condition: { readonly message?: string }) =>
  withReason('The controller refuses it', condition)

export const gateway = {
  status: gatewayStatus,
  details({ spec, status }) {
    const facts = (spec.listeners ?? []).map(({ name, port, protocol, hostname }): Detail => {
      const listenerStatus = status?.listeners?.find((listener) => listener.name === name)
      const routes = listenerStatus?.attachedRoutes ?? 0
      const text = `${protocol} ${port}${hostname ? `, ${hostname}` : ''}`
      return { label: name, text, suffix: formatCount(routes, 'route') }
    })
    return { title: 'Listeners', facts }
  },
  conditions: {
    Accepted: { yes: 'Its controller accepts it.', no: "Its controller doesn't accept it." },
    Programmed: { yes: 'It serves requests.', no: "It doesn't serve requests." },
  },
} satisfies Kind<Gateway>

function gatewayStatus(object: Gateway): Status {
  const accepted = conditionOf(object, 'Accepted')
  const programmed = conditionOf(object, 'Programmed')
  if (programmed?.status === 'True') {
    const routes = (object.status?.listeners ?? []).map(({ attachedRoutes }) => attachedRoutes)
    const all = routes.reduce((sum, count) => sum + count, 0)
    const where = formatList(gatewayAddresses(object))
    const sentence =
      all > 0
        ? `It listens at ${where} and has ${formatCount(all, 'route')}.`
        : `It listens at ${where}. No route is attached, so requests get 404.`
    return { tone: 'green', word: 'Programmed', sentence }
  }
  const failed = [accepted, programmed].find((condition) => condition?.status === 'False')
  if (failed) {
    const sentence = withReason("It doesn't serve requests", failed)
    return { tone: 'red', word: failed.reason ?? 'Not programmed', sentence }
  }
  const sentence = `No controller for the class ${object.spec?.gatewayClassName} has accepted it yet.`
  return { tone: 'amber', word: 'Pending', sentence }
}

export const route = {
  status: routeStatus,
  details({ metadata, spec }) {
    const { namespace: routeNamespace } = metadata
    const subject = (kind: string, version: string, namespace: string | undefined, name: string) =>
      subjectOfPath(pathOfReference({ apiVersion: version, kind, namespace, name }))
    const parents = (spec?.parentRefs ?? []).map(({ name, namespace = routeNamespace }): Detail => {
      return {
        label: 'Gateway',
        text: name,
        subject: subject('Gateway', apiVersion, namespace, name),
      }
    })
    const services = routeServices({ metadata, spec } as HTTPRoute).map((key): Detail => {
      const [namespace, name = ''] = key.split('/')
      return { label: 'Service', text: name, subject: subject('Service', 'v1', namespace, name) }
    })
    return { title: 'Leads', facts: [...parents, ...services] }
  },
} satisfies Kind<HTTPRoute | GRPCRoute>

function routeStatus(object: HTTPRoute | GRPCRoute): Status {
  const parents = object.status?.parents ?? []
  const failed = parents
    .flatMap(({ conditions = [] }) => conditions)
    .find(({ status }) => status === 'False')
  if (failed) {
    const sentence = withReason(
      failed.type === 'Accepted' ? 'A Gateway refuses it' : 'Some of its requests fail',
      failed,
    )
    return { tone: failed.type === 'Accepted' ? 'red' : 'amber', word: failed.reason, sentence }
  }
  if (parents.length === 0) {
    const sentence = 'No controller has attached it to a Gateway yet.'
    return { tone: 'amber', word: 'Pending', sentence }
  }
  const services = routeServices(object).length
  const sentence = `Attached to ${formatCount(parents.length, 'Gateway')}. It leads to ${formatCount(services, 'Service')}.`
  return { tone: 'green', word: 'Accepted', sentence }
}
