// Finds the Ingress classes, Gateway classes and load balancers that an app needs and the cluster lacks.
import type { Service } from '../../api/generated/core-v1'
import type { Gateway, GatewayClass } from '../../api/generated/gateway-v1'
import type { Ingress, IngressClass } from '../../api/generated/networking-v1'
import { groupBy } from '../../std/group-by'
import { isMisspelledObject } from './missing-objects'
import {
  createLine,
  type IndexedApp,
  kubectl,
  listNames,
  type Obstacle,
  objectArgs,
  patchLine,
} from './obstacle'

const nginxController = 'k8s.io/ingress-nginx'
const gatewayController = 'kubarium/gateway-controller'
const classAnnotation = 'kubernetes.io/ingress.class'

export function entryObstacles(app: IndexedApp): readonly Obstacle[] {
  return [...ingressObstacles(app), ...gatewayObstacles(app), ...balancerObstacles(app)]
}

const namesOf = (objects: readonly { metadata: { name: string } }[]) =>
  listNames(objects.map(({ metadata }) => metadata.name))

const classNameOf = ({ spec, metadata }: Ingress): string =>
  spec?.ingressClassName ?? metadata.annotations?.[classAnnotation] ?? ''

function ingressObstacles(app: IndexedApp): readonly Obstacle[] {
  const waiting = app
    .own<Ingress>('Ingress')
    .filter(({ status }) => !status?.loadBalancer?.ingress?.length)
  if (waiting.length === 0) return []
  const served = app
    .all<IngressClass>('IngressClass')
    .filter(({ spec }) => spec?.controller === nginxController)
  const [builtIn] = served.toSorted(
    (a, b) => +(b.metadata.name === 'nginx') - +(a.metadata.name === 'nginx'),
  )
  if (!builtIn) {
    const detail = `Ingress ${namesOf(waiting)} gets no address.`
    const remedy = { label: 'Install ingress-nginx', lines: ['minikube addons enable ingress'] }
    return [
      {
        id: 'ingress controller',
        title: 'This cluster has no ingress controller.',
        detail,
        remedy,
      },
    ]
  }
  // The controller matches the deprecated annotation only against its own name.
  const isServed = (ingress: Ingress) =>
    ingress.spec?.ingressClassName === undefined
      ? classNameOf(ingress) === 'nginx'
      : served.some(({ metadata }) => metadata.name === classNameOf(ingress))
  const byClass = groupBy(
    waiting.filter((ingress) => !isServed(ingress)),
    classNameOf,
  )
  return [...byClass].map(([name, ingresses]) => {
    const { name: builtInName } = builtIn.metadata
    const existing = app.find<IngressClass>('IngressClass', name)
    // A class's controller can't be changed, so its Ingresses move to the built-in class.
    const target = name && (!existing || served.includes(existing)) ? name : builtInName
    const spec = { controller: nginxController }
    const newClass = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IngressClass',
      metadata: { name },
      spec,
    }
    const lines = [
      ...(name && !existing ? [createLine(newClass)] : []),
      ...ingresses.flatMap((ingress) => adoptLines(ingress, target)),
    ]
    const problem = name ? `No controller for class ${name}.` : 'An Ingress has no class.'
    return {
      id: `IngressClass ${name}`,
      title: `${problem} This cluster has ${builtInName}.`,
      detail: `Ingress ${namesOf(ingresses)} gets no address. ingress-nginx can serve it, but another controller's annotations have no effect.`,
      remedy: isMisspelledObject(app, 'IngressClass', name)
        ? undefined
        : { label: 'Serve with nginx', lines },
    }
  })
}

/** Gives an Ingress a class, and makes a cloud's wildcard paths, such as `/api/*`, match in nginx. */
function adoptLines(ingress: Ingress, ingressClassName: string): readonly string[] {
  const paths = (ingress.spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? [])
  const useRegex = 'nginx.ingress.kubernetes.io/use-regex=true'
  return [
    ...(ingress.spec?.ingressClassName === ingressClassName
      ? []
      : [patchLine('ingress', ingress, { spec: { ingressClassName } })]),
    ...(paths.some(({ path }) => path?.endsWith('/*'))
      ? [kubectl('annotate', ...objectArgs('ingress', ingress), '--overwrite', useRegex)]
      : []),
  ]
}

function gatewayObstacles(app: IndexedApp): readonly Obstacle[] {
  const builtIn = app
    .all<GatewayClass>('GatewayClass')
    .find(({ spec }) => spec.controllerName === gatewayController)?.metadata.name
  const byClass = groupBy(app.own<Gateway>('Gateway'), ({ spec }) => spec.gatewayClassName)
  return [...byClass].flatMap(([name, gateways]) => {
    const existing = app.find<GatewayClass>('GatewayClass', name)
    if (!builtIn || existing?.spec.controllerName === gatewayController) return []
    const spec = { controllerName: gatewayController }
    const newClass = {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind: 'GatewayClass',
      metadata: { name },
      spec,
    }
    const lines = existing
      ? gateways.map((gateway) =>
          patchLine('gateway', gateway, { spec: { gatewayClassName: builtIn } }),
        )
      : [createLine(newClass)]
    return {
      id: `GatewayClass ${name}`,
      title: `No controller for class ${name}. This cluster has ${builtIn}.`,
      detail: `Gateway ${namesOf(gateways)} gets no address. The built-in controller can serve it, but another controller's annotations and policies have no effect.`,
      remedy: isMisspelledObject(app, 'GatewayClass', name)
        ? undefined
        : { label: 'Serve the class', lines },
    }
  })
}

function balancerObstacles(app: IndexedApp): readonly Obstacle[] {
  if (app.state.spec.provider !== 'none' || app.find('Deployment', 'metallb-system/controller'))
    return []
  const pending = app
    .own<Service>('Service')
    .filter(({ spec }) => spec.type === 'LoadBalancer' && !spec.loadBalancerClass)
    .filter(({ status }) => !status?.loadBalancer?.ingress?.length)
  if (pending.length === 0) return []
  return [
    {
      id: 'load balancer',
      isMinor: true,
      title: 'No provider assigns addresses to load balancers.',
      detail: `Service ${namesOf(pending)} stays pending, and has only its node port. MetalLB assigns addresses without a cloud.`,
      remedy: { label: 'Install MetalLB', lines: ['minikube addons enable metallb'] },
    },
  ]
}
