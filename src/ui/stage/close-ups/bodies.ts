import { type ComponentType, createElement, type ReactNode } from 'react'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { lazyComponent } from '../../base/loading/lazy-component'

export interface CloseUpProps<Kind extends CloseUp['kind'] = CloseUp['kind']> {
  readonly closeUp: CloseUp<Kind>
}

/** What each close-up draws inside the frame. Each loads when it is first opened. */
const bodies: { readonly [kind in CloseUp['kind']]: ComponentType<CloseUpProps<kind>> } = {
  'api-server': lazyComponent(() => import('./api-server/api-server-close-up')),
  etcd: lazyComponent(() => import('./etcd/etcd-close-up')),
  controller: lazyComponent(() => import('./controller/controller-close-up')),
  cloud: lazyComponent(() => import('./controller/cloud-close-up')),
  scheduler: lazyComponent(() => import('./scheduler/scheduler-close-up')),
  pod: lazyComponent(() => import('./pod/pod-close-up')),
  configuration: lazyComponent(() => import('./configuration/configuration-close-up')),
  claim: lazyComponent(() => import('./claim/claim-close-up')),
  labels: lazyComponent(() => import('./labels/labels-close-up')),
  service: lazyComponent(() => import('./service/service-close-up')),
}

export function CloseUpBody<Kind extends CloseUp['kind']>(props: CloseUpProps<Kind>): ReactNode {
  return createElement<CloseUpProps<Kind>>(bodies[props.closeUp.kind], props)
}
