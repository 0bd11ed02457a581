import type { Identity } from './request'

/** The identity that the token of a service account in kube-system authenticates. */
export function systemAccount(name: string): Identity {
  return {
    user: `system:serviceaccount:kube-system:${name}`,
    groups: [
      'system:serviceaccounts',
      'system:serviceaccounts:kube-system',
      'system:authenticated',
    ],
  }
}
