// Writes a controller's manifest, and updates it without losing the user's edits.
import type { Document } from 'yaml'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { ConfigMap } from '#engine/api/generated/core-v1'
import type { ClusterRole } from '#engine/api/generated/rbac-v1'
import type { ResourceVersionInfo } from '#engine/client/discovery'
import { controllerImage, scriptDigest } from '#engine/lab/inspections/scripts'
import { yamlDocuments } from '#manifest/parse/syntax-trees'
import { lastApplied } from '../../kinds/objects/last-applied'
import { CONTROLLER_NAMESPACE, type ControllerNames } from './names'
import { isSamePermission, type Permission, permissionsOf } from './permissions'
import { addRule, compactNode, grant, revoke } from './role-rules'

export interface ManifestInput {
  readonly names: ControllerNames
  readonly script: string
  readonly served: readonly ResourceVersionInfo[]
  /** The manifest's tab, as valid YAML. Undefined if there is none. */
  readonly previous?: string | undefined
  readonly liveDeployment?: Deployment | undefined
  readonly liveRole?: ClusterRole | undefined
}

const CHECKSUM = 'checksum/code'
const CHECKSUM_PATH = ['spec', 'template', 'metadata', 'annotations', CHECKSUM]
const ARGS_PATH = ['spec', 'template', 'spec', 'containers', 0, 'args']
const LEASE_PERMISSIONS = ['get', 'create', 'update'].map(
  (verb): Permission => ({ group: 'coordination.k8s.io', resource: 'leases', verb }),
)

const argsOf = (one?: Deployment) => one?.spec?.template?.spec?.containers?.[0]?.args
const checksumOf = (one?: Deployment) => one?.spec?.template?.metadata?.annotations?.[CHECKSUM]

/** Undefined if `previous` lacks the controller's ConfigMap or Deployment, or can't be rewritten. */
export function controllerManifest(input: ManifestInput): string | undefined {
  const { names, script, served, previous, liveDeployment: live, liveRole } = input
  const documents = yamlDocuments(previous ?? template(names))
  const [role, configMap, deployment] = ['ClusterRole', 'ConfigMap', 'Deployment'].map((kind) =>
    documents.find(
      (one) => one.get('kind') === kind && one.getIn(['metadata', 'name']) === names.object,
    ),
  )
  if (!configMap || !deployment || documents.some(({ errors }) => errors[0])) return undefined
  // Live objects that weren't applied from this tab, such as a lesson's, keep their settings.
  const adoptsLive =
    !previous || Boolean(live && !checksumOf(live) && checksumOf(deployment.toJS()))
  const code = () => Object.values((configMap.toJS() as ConfigMap).data ?? {}).join('\n')
  const before = permissionsOf(code(), served)
  configMap.setIn(['data', names.file], configMap.createNode(script))
  deployment.setIn(CHECKSUM_PATH, scriptDigest(code()))
  if (live) keepLiveSettings(deployment, live, adoptsLive)
  if (role) {
    // Only the difference between the two scripts changes the rules.
    const needed = permissionsOf(code(), served)
    for (const permission of without(before, needed)) revoke(role, permission)
    if (adoptsLive) for (const rule of liveRole?.rules ?? []) addRule(role, rule)
    for (const permission of adoptsLive ? needed : without(needed, before)) grant(role, permission)
    const isElected = argsOf(deployment.toJS())?.some((arg) =>
      /^--?leader-elect(=true)?$/.test(arg),
    )
    if (isElected) for (const permission of LEASE_PERMISSIONS) grant(role, permission)
  }
  const style = { lineWidth: 0, flowCollectionPadding: false, directives: false }
  return documents.map((document) => document.toString(style)).join('---\n')
}

const without = (all: readonly Permission[], others: readonly Permission[]) =>
  all.filter((one) => !others.some((other) => isSamePermission(one, other)))

/** Takes the replicas and args from the cluster, unless the tab has an unapplied edit of them. */
function keepLiveSettings(document: Document, live: Deployment, adoptsLive: boolean): void {
  const keep = (path: readonly unknown[], read: (one?: Deployment) => unknown) => {
    const versions = [document.toJS(), lastApplied(live), live]
    const [written, applied, current] = versions.map((one) => JSON.stringify(read(one)))
    if (!written || !current || written === current) return
    if (adoptsLive || written === applied) document.setIn(path, compactNode(document, read(live)))
  }
  keep(['spec', 'replicas'], (one) => one?.spec?.replicas)
  keep(ARGS_PATH, argsOf)
}

const template = ({
  object: name,
  file,
}: ControllerNames): string => `# Run as controller keeps your edits.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${name}
rules: []
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ${name}
  namespace: ${CONTROLLER_NAMESPACE}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${name}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${name}
subjects:
  - kind: ServiceAccount
    name: ${name}
    namespace: ${CONTROLLER_NAMESPACE}
---
# Each run replaces this code.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${name}
  namespace: ${CONTROLLER_NAMESPACE}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  namespace: ${CONTROLLER_NAMESPACE}
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
      annotations:
        # A new value starts a rollout.
        ${CHECKSUM}: ""
    spec:
      serviceAccountName: ${name}
      containers:
        - name: controller
          image: ${controllerImage}
          args: [/code/${file}]
          volumeMounts:
            - name: code
              mountPath: /code
      volumes:
        - name: code
          configMap:
            name: ${name}
`
