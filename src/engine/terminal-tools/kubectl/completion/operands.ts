// The positional arguments that each command completes: the `ValidArgsFunction` of kubectl's cobra
// commands.

/** The kind of positional argument that is completed after a command's name. */
export type OperandKind =
  /**
   * Completes a resource type (restricted to `only`, if set), then the names of that type's
   * objects.
   */
  | { readonly type: 'kinds'; readonly only?: readonly string[]; readonly withoutNames?: boolean }
  /** Completes the names of the objects of one fixed resource. */
  | { readonly type: 'names'; readonly resource: string }
  | { readonly type: 'config'; readonly section: 'clusters' | 'contexts' | 'users' }

const kinds: OperandKind = { type: 'kinds' }
const pods: OperandKind = { type: 'names', resource: 'pods' }
const nodes: OperandKind = { type: 'names', resource: 'nodes' }
const contexts: OperandKind = { type: 'config', section: 'contexts' }
const rolloutKinds: OperandKind = {
  type: 'kinds',
  only: ['deployment', 'daemonset', 'statefulset'],
}
const scalableKinds: OperandKind = {
  type: 'kinds',
  only: ['deployment', 'replicaset', 'replicationcontroller', 'statefulset'],
}

export const operandByCommand: { readonly [path: string]: OperandKind } = {
  'kubectl annotate': kinds,
  'kubectl attach': pods,
  'kubectl autoscale': scalableKinds,
  'kubectl config delete-cluster': { type: 'config', section: 'clusters' },
  'kubectl config delete-context': contexts,
  'kubectl config delete-user': { type: 'config', section: 'users' },
  'kubectl config get-contexts': contexts,
  'kubectl config rename-context': contexts,
  'kubectl config set-cluster': { type: 'config', section: 'clusters' },
  'kubectl config set-context': contexts,
  'kubectl config set-credentials': { type: 'config', section: 'users' },
  'kubectl config use-context': contexts,
  'kubectl cordon': nodes,
  'kubectl cp': pods,
  'kubectl debug': pods,
  'kubectl delete': kinds,
  'kubectl describe': kinds,
  'kubectl drain': nodes,
  'kubectl edit': kinds,
  'kubectl exec': pods,
  'kubectl explain': { type: 'kinds', withoutNames: true },
  'kubectl expose': { type: 'kinds', only: ['pod', 'service', 'replicationcontroller'] },
  'kubectl get': kinds,
  'kubectl label': kinds,
  'kubectl logs': pods,
  'kubectl patch': kinds,
  'kubectl port-forward': pods,
  'kubectl rollout history': rolloutKinds,
  'kubectl rollout pause': rolloutKinds,
  'kubectl rollout restart': rolloutKinds,
  'kubectl rollout resume': rolloutKinds,
  'kubectl rollout status': rolloutKinds,
  'kubectl rollout undo': rolloutKinds,
  'kubectl scale': scalableKinds,
  'kubectl taint': { type: 'kinds', only: ['node'] },
  'kubectl top node': nodes,
  'kubectl top pod': pods,
  'kubectl uncordon': nodes,
  'kubectl wait': kinds,
}
