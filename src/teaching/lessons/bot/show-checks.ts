// Turns the names of a step's `Show` into checks, which the engine evaluates with the step's own.
import type { StageTarget } from '#engine/lab/lessons/stage-direction'
import { SYSTEM_NAMESPACES } from '#engine/lab/spec/system-namespaces'

const literal = JSON.stringify

/** The stage has visitors if a stream runs, or if an app can be reached from outside. */
const hasVisitors = `lab.traffic.size() > 0 || get('ingress -A').items.size() > 0
  || get('gateways -A').items.size() > 0 || get('services -A').items.exists(s,
    !(s.metadata.namespace in ${literal(SYSTEM_NAMESPACES)})
    && (s.spec.type in ['NodePort', 'LoadBalancer'] || has(s.spec.externalIPs)))`

/** Returns a check that holds while the target matches something. */
export function matchCheck(target: StageTarget): string {
  switch (target.type) {
    case 'objects': {
      const { resource, name, selector = '', namespace = 'default' } = target
      const args = `${resource} ${namespace === '*' ? '-A' : `-n ${namespace}`} -l '${selector}'`
      return `get(${literal(args)}).items.exists(x, ${fieldIs('metadata.name', name)})`
    }
    case 'machines':
      return `lab.machines.exists(x, ${fieldIs('id', target.id)} && ${fieldIs('role', target.role)})`
    case 'component': {
      // A component that is off still has its place on the stage, so its process isn't needed.
      const isOnEveryNode = ['kubelet', 'runtime', 'kube-proxy'].includes(target.component)
      const roles = literal(isOnEveryNode ? ['master', 'worker'] : ['master'])
      return target.component === 'etcd'
        ? `lab.etcd.exists(x, ${fieldIs('machine', target.machine)})`
        : `lab.machines.exists(x, ${fieldIs('id', target.machine)} && x.role in ${roles})`
    }
    case 'visitors':
      return hasVisitors
    case 'cloud':
      return "lab.provider.region != ''"
    case 'kubectl':
      return 'true'
  }
}

const fieldIs = (field: string, value: string | undefined): string =>
  value === undefined ? 'true' : `x.${field} == ${literal(value)}`
