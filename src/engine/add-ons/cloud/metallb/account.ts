import type { Identity } from '../../../client/request'
import { poolConfigMap } from './pool'

/** The identity of a service account in MetalLB's namespace. */
export const metallbAccount = (name: string): Identity => ({
  user: `system:serviceaccount:${poolConfigMap.namespace}:${name}`,
  groups: [
    'system:serviceaccounts',
    `system:serviceaccounts:${poolConfigMap.namespace}`,
    'system:authenticated',
  ],
})
