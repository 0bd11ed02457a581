import type { ComponentType } from 'react'
import type { CloseUp } from '../../../lab/stage-direction'
import { lazyWithRetry } from '../../base/lazy-with-retry'

export interface CloseUpProps {
  readonly closeUp: CloseUp
}

/** What each close-up draws inside the frame. Each loads when it is first opened. */
export const closeUpBodies: { readonly [kind in CloseUp['kind']]: ComponentType<CloseUpProps> } = {
  'api-server': lazyWithRetry(() => import('./api-server/api-server-close-up')),
  etcd: lazyWithRetry(() => import('./etcd/etcd-close-up')),
  controller: lazyWithRetry(() => import('./controller/controller-close-up')),
  scheduler: lazyWithRetry(() => import('./scheduler/scheduler-close-up')),
  pod: lazyWithRetry(() => import('./pod/pod-close-up')),
  service: lazyWithRetry(() => import('./service/service-close-up')),
}
