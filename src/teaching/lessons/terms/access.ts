import type { Term } from './term.ts'

export const access: readonly Term[] = [
  {
    name: 'RBAC',
    otherNames: ['role-based access control'],
    definition:
      'RBAC, or role-based access control, decides who may do what through the API server. ' +
      'Roles list permissions and bindings grant them, and no rule can take a permission away.',
    example: 'rbac-user',
  },
  {
    name: 'Role',
    otherNames: ['RBAC role'],
    definition:
      'A Role is a set of permissions in one namespace. ' +
      'It has no effect until a RoleBinding grants it to a user, a group or a service account.',
    example: 'rbac-user',
  },
  {
    name: 'RoleBinding',
    otherNames: ['role binding'],
    definition:
      'A RoleBinding grants a role to users, groups or service accounts, in one namespace. ' +
      'That role can be a Role of the same namespace, or a ClusterRole.',
    example: 'rbac-user',
  },
  {
    name: 'ClusterRole',
    otherNames: ['cluster role'],
    definition:
      'A ClusterRole is a set of permissions that can be granted in one namespace or in all. ' +
      'Unlike a Role, it can also cover objects that have no namespace, such as Nodes.',
  },
  {
    name: 'ClusterRoleBinding',
    otherNames: ['cluster role binding'],
    definition:
      'A ClusterRoleBinding grants a role to users, groups or service accounts, in the whole cluster. ' +
      'That role has to be a ClusterRole.',
  },
  {
    name: 'ServiceAccount',
    otherNames: ['sa', 'service account'],
    definition:
      "A ServiceAccount is the identity with which a pod's programs call the API server. " +
      "A pod that names none gets its namespace's default account, which has almost no permissions.",
    example: 'rbac-service-account',
  },
  {
    name: 'User',
    otherNames: [],
    definition:
      'A User is the name under which the API server authenticates a person or a program. ' +
      'Kubernetes stores no User objects, so the name comes from credentials, such as a certificate.',
    example: 'rbac-user',
  },
  {
    name: 'Group',
    otherNames: ['user group'],
    definition:
      'A Group is a name that the API server gives to several users, so that one binding covers them all. ' +
      "Kubernetes stores no Group objects, so a user's groups are determined during authentication.",
    example: 'rbac-user',
  },
  {
    name: 'security context',
    otherNames: [],
    definition:
      'A security context sets the user and the privileges with which a pod or a container runs. ' +
      'For example, it can forbid running as root, or make the root file system read-only.',
    example: 'run-as-user',
  },
  {
    name: 'CertificateSigningRequest',
    otherNames: ['csr', 'certificate signing request'],
    definition:
      'A CertificateSigningRequest asks the cluster to issue a certificate. ' +
      'A signer issues it only after the request has been approved.',
  },
  {
    name: 'admission controller',
    otherNames: ['admission', 'admission control'],
    definition:
      'An admission controller is a step in the API server that can change or refuse a request. ' +
      "It runs after the permission check and before anything is stored, and doesn't apply to reads.",
    example: 'validating-policy',
  },
  {
    name: 'admission webhook',
    otherNames: ['webhook'],
    definition:
      'An admission webhook is a program that the API server calls before it stores a change. ' +
      'A mutating webhook can edit the object, and a validating one can only accept or refuse it.',
    example: 'mutating-webhook',
  },
  {
    name: 'ValidatingWebhookConfiguration',
    otherNames: ['validating webhook'],
    definition:
      'A ValidatingWebhookConfiguration makes the API server ask another program to approve changes. ' +
      "If that program doesn't answer, the change is refused by default.",
    example: 'dead-webhook',
  },
  {
    name: 'MutatingWebhookConfiguration',
    otherNames: ['mutating webhook'],
    definition:
      "A MutatingWebhookConfiguration lets another program edit objects before they're stored. " +
      'A common use is to add a sidecar to each new pod.',
    example: 'mutating-webhook',
  },
  {
    name: 'ValidatingAdmissionPolicy',
    otherNames: ['validating policy', 'validating admission policy'],
    definition:
      'A ValidatingAdmissionPolicy has rules by which the API server can refuse changes. ' +
      'The rules are expressions in the language CEL, and need a binding to take effect.',
    example: 'validating-policy',
  },
  {
    name: 'ValidatingAdmissionPolicyBinding',
    otherNames: [],
    definition:
      'A ValidatingAdmissionPolicyBinding puts a validating policy into effect for some objects. ' +
      'It also chooses whether a violation is denied, causes a warning or is recorded for the audit log.',
    example: 'validating-policy',
  },
  {
    name: 'MutatingAdmissionPolicy',
    otherNames: ['mutating policy', 'mutating admission policy'],
    definition:
      'A MutatingAdmissionPolicy has rules by which the API server edits objects before storing them. ' +
      'Unlike a webhook, it runs inside the API server, and needs no other program.',
    example: 'mutating-policy',
  },
  {
    name: 'MutatingAdmissionPolicyBinding',
    otherNames: [],
    definition:
      'A MutatingAdmissionPolicyBinding puts a mutating policy into effect for some objects. ' +
      'Without a binding, the policy changes nothing.',
    example: 'mutating-policy',
  },
  {
    name: 'FlowSchema',
    otherNames: ['flow schema'],
    definition:
      'A FlowSchema assigns requests to a priority level of the API server. ' +
      'It matches them by who sends them, and by what they ask for.',
  },
  {
    name: 'PriorityLevelConfiguration',
    otherNames: ['priority level'],
    definition:
      "A PriorityLevelConfiguration gives some requests a share of the API server's capacity. " +
      'When no capacity is left for them, further requests wait in a queue or are rejected.',
  },
]
