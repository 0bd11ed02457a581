// The columns of the labels' close-up: the selectors of pods that an object has.
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Service } from '#engine/api/generated/core-v1'
import type { LabelSelector } from '#engine/api/generated/meta-v1'
import type { NetworkPolicy, NetworkPolicyPeer } from '#engine/api/generated/networking-v1'
import { type Requirements, selectorRequirements } from '#engine/api/machinery/selectors'
import { usesSelector } from '#engine/api/networking/service-selector'
import type { KubeObject } from '#engine/api/object'
import type { LabelsPart } from '#engine/lab/lessons/mark'

export interface SelectorColumn {
  /** Undefined for the selector that the user has typed. */
  readonly object?: KubeObject
  readonly part: Exclude<LabelsPart, 'labels'>
  /** For a NetworkPolicy's peer, the index of its rule and its index in that rule, such as `0.1`. */
  readonly item?: string
  /** Undefined if the object has no selector in effect, so that it selects nothing. */
  readonly requirements: Requirements | undefined
}

export function columnsOf(object: KubeObject): readonly SelectorColumn[] {
  const own = (selector: LabelSelector | undefined): SelectorColumn => ({
    object,
    part: 'selector',
    requirements: selectorRequirements(selector),
  })
  switch (object.kind) {
    case 'Pod':
    case 'CronJob':
      return []
    case 'Service':
    case 'ReplicationController': {
      const service = object as Service
      return [own(usesSelector(service) ? { matchLabels: service.spec?.selector } : undefined)]
    }
    case 'NetworkPolicy': {
      const {
        podSelector = {},
        ingress = [],
        egress = [],
        policyTypes,
      } = (object as NetworkPolicy).spec
      const sources = policyTypes?.includes('Ingress') ? ingress.map(({ from }) => from) : []
      const destinations = policyTypes?.includes('Egress') ? egress.map(({ to }) => to) : []
      return [
        own(podSelector),
        ...peerColumns(object, 'from', sources),
        ...peerColumns(object, 'to', destinations),
      ]
    }
    default:
      return [own((object as Deployment).spec?.selector)]
  }
}

/** Leaves out the peers with a `namespaceSelector`, because the close-up has one namespace. */
function peerColumns(
  object: KubeObject,
  part: 'from' | 'to',
  rules: readonly (readonly NetworkPolicyPeer[] | undefined)[],
): readonly SelectorColumn[] {
  return rules.flatMap((peers = [], rule) =>
    peers.flatMap(({ podSelector, namespaceSelector }, peer) => {
      if (!podSelector || namespaceSelector) return []
      return {
        object,
        part,
        item: `${rule}.${peer}`,
        requirements: selectorRequirements(podSelector),
      }
    }),
  )
}
