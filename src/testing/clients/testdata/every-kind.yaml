# One small valid object of every kind that the API server stores.
kind: ConfigMap
apiVersion: v1
data: { text: é }
binaryData: { bytes: AAEC }
immutable: false
---
kind: Endpoints
apiVersion: v1
subsets: [{ addresses: [{ ip: 10.1.1.1 }], ports: [{ port: 80 }] }]
---
kind: Event
apiVersion: v1
involvedObject: { kind: Pod, name: a, namespace: default }
reason: Tested
---
kind: LimitRange
apiVersion: v1
spec: { limits: [{ type: Container, max: { cpu: 2, memory: 1Gi } }] }
---
kind: Namespace
apiVersion: v1
---
kind: Node
apiVersion: v1
spec: { taints: [{ key: a, effect: NoSchedule }], unschedulable: true }
---
kind: PersistentVolumeClaim
apiVersion: v1
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: ''
  resources: { requests: { storage: 1Gi } }
---
kind: PersistentVolume
apiVersion: v1
spec:
  accessModes: [ReadWriteOnce]
  capacity: { storage: 1Gi }
  hostPath: { path: /tmp/a }
---
kind: Pod
apiVersion: v1
spec:
  schedulerName: nobody
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 0
  containers:
    - name: c
      image: nginx
      args: ['']
      env: [{ name: A, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
      livenessProbe: { httpGet: { path: /, port: web } }
      ports: [{ name: web, containerPort: 80 }]
      securityContext: { runAsUser: 0, privileged: false }
  volumes:
    - { name: scratch, emptyDir: {} }
    - { name: settings, configMap: { name: s, defaultMode: 0, optional: true } }
---
kind: PodTemplate
apiVersion: v1
template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: nginx }] } }
---
kind: ReplicationController
apiVersion: v1
spec:
  replicas: 0
  selector: { a: b }
  template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: nginx }] } }
---
kind: ResourceQuota
apiVersion: v1
spec: { hard: { pods: 1000 }, scopes: [BestEffort] }
---
kind: Secret
apiVersion: v1
stringData: { a: b }
---
kind: ServiceAccount
apiVersion: v1
automountServiceAccountToken: false
---
kind: Service
apiVersion: v1
spec: { selector: { a: b }, ports: [{ port: 80, targetPort: web }] }
---
kind: APIService
apiVersion: apiregistration.k8s.io/v1
metadata: { name: v1.example.com }
spec:
  group: example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: { name: a, namespace: default }
---
kind: ControllerRevision
apiVersion: apps/v1
revision: 0
data: { spec: { list: [1, null, { a: true }] } }
---
kind: DaemonSet
apiVersion: apps/v1
spec:
  selector: { matchLabels: { a: ds } }
  template:
    metadata: { labels: { a: ds } }
    spec: { nodeSelector: { nowhere: x }, containers: [{ name: c, image: nginx }] }
---
kind: Deployment
apiVersion: apps/v1
spec:
  replicas: 0
  strategy: { rollingUpdate: { maxSurge: 50%, maxUnavailable: 0 } }
  selector: { matchLabels: { a: deploy } }
  template: { metadata: { labels: { a: deploy } }, spec: { containers: [{ name: c, image: nginx }] } }
---
kind: ReplicaSet
apiVersion: apps/v1
spec:
  replicas: 0
  selector: { matchExpressions: [{ key: a, operator: In, values: [rs] }] }
  template: { metadata: { labels: { a: rs } }, spec: { containers: [{ name: c, image: nginx }] } }
---
kind: StatefulSet
apiVersion: apps/v1
spec:
  replicas: 0
  serviceName: s
  selector: { matchLabels: { a: sts } }
  template: { metadata: { labels: { a: sts } }, spec: { containers: [{ name: c, image: nginx }] } }
---
kind: Event
apiVersion: events.k8s.io/v1
metadata: { name: newer }
eventTime: '2026-01-01T00:00:00.123456Z'
action: Testing
reason: Tested
type: Normal
reportingController: example.com/test
reportingInstance: test-1
regarding: { kind: Pod, name: a, namespace: default }
---
kind: HorizontalPodAutoscaler
apiVersion: autoscaling/v2
spec:
  maxReplicas: 2
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: none }
  metrics:
    - type: Object
      object:
        describedObject: { apiVersion: v1, kind: Service, name: a }
        metric: { name: visits }
        target: { type: Value, value: 1500m }
---
kind: HorizontalPodAutoscaler
apiVersion: autoscaling/v1
metadata: { name: older }
spec:
  maxReplicas: 2
  targetCPUUtilizationPercentage: 50
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: none }
---
kind: CronJob
apiVersion: batch/v1
spec:
  schedule: 0 0 1 1 *
  suspend: true
  startingDeadlineSeconds: 0
  jobTemplate:
    spec:
      template: { spec: { restartPolicy: Never, containers: [{ name: c, image: busybox }] } }
---
kind: Job
apiVersion: batch/v1
spec:
  suspend: true
  backoffLimit: 0
  manualSelector: true
  selector: { matchLabels: { app: job } }
  template:
    metadata: { labels: { app: job } }
    spec: { restartPolicy: Never, containers: [{ name: c, image: busybox }] }
---
kind: CertificateSigningRequest
apiVersion: certificates.k8s.io/v1
spec:
  signerName: example.com/a
  usages: [client auth]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISE1HNENBUUF3RERFS01BZ0dBMVVFQXd3QllUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCUEcwakw4TTFqdDZabXVZa0FuK0xkZ3JBa3l5SVA4c3l1WWNMOUh4Y2JubDFUZ1YrZzMydjA4T1FjUVRuZmk0ClZBRkZlME1CV3VtNmtKVkxTTkxod01hZ0FEQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUF3b2hEdjJGbjJmZ0gKUThpRjdpZUtSN095T2VMcU9MM3RSWk8yM0t4NEFSUUNJUUNRakZBK3NsdGJkRCsvekhtNHk4ZlBBWUZ0Q3labgpXaU9TVTBkN2pwZlRxUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
---
kind: IngressClass
apiVersion: networking.k8s.io/v1
spec: { controller: example.com/a }
---
kind: Ingress
apiVersion: networking.k8s.io/v1
spec:
  rules:
    - host: a.example.com
      http:
        paths: [{ path: /, pathType: Prefix, backend: { service: { name: a, port: { number: 80 } } } }]
---
kind: IPAddress
apiVersion: networking.k8s.io/v1
metadata: { name: 10.99.0.9 }
spec: { parentRef: { resource: services, namespace: default, name: a } }
---
kind: NetworkPolicy
apiVersion: networking.k8s.io/v1
spec: { podSelector: {}, ingress: [{ ports: [{ port: 80, endPort: 90, protocol: TCP }] }] }
---
kind: ServiceCIDR
apiVersion: networking.k8s.io/v1
spec: { cidrs: [10.200.0.0/16] }
---
kind: PodDisruptionBudget
apiVersion: policy/v1
spec: { minAvailable: 0, selector: { matchLabels: { a: none } } }
---
kind: ClusterRoleBinding
apiVersion: rbac.authorization.k8s.io/v1
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: User, name: a, apiGroup: rbac.authorization.k8s.io }]
---
kind: ClusterRole
apiVersion: rbac.authorization.k8s.io/v1
rules: [{ nonResourceURLs: [/healthz], verbs: [get] }]
---
kind: RoleBinding
apiVersion: rbac.authorization.k8s.io/v1
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
---
kind: Role
apiVersion: rbac.authorization.k8s.io/v1
rules: [{ apiGroups: [''], resources: [pods], verbs: ['*'] }]
---
kind: CSIDriver
apiVersion: storage.k8s.io/v1
spec: { attachRequired: false }
---
kind: CSINode
apiVersion: storage.k8s.io/v1
spec: { drivers: [{ name: a, nodeID: n, topologyKeys: [], allocatable: { count: 0 } }] }
---
kind: CSIStorageCapacity
apiVersion: storage.k8s.io/v1
storageClassName: a
capacity: 1Gi
---
kind: StorageClass
apiVersion: storage.k8s.io/v1
provisioner: example.com/a
allowVolumeExpansion: false
---
kind: VolumeAttachment
apiVersion: storage.k8s.io/v1
spec: { attacher: example.com, nodeName: n, source: { persistentVolumeName: pv } }
---
kind: VolumeAttributesClass
apiVersion: storage.k8s.io/v1
driverName: example.com
parameters: { a: b }
---
kind: MutatingAdmissionPolicy
apiVersion: admissionregistration.k8s.io/v1
spec:
  reinvocationPolicy: Never
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - { apiGroups: [example.com], apiVersions: [v1], resources: [things], operations: [CREATE] }
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration: { expression: 'Object{}' }
---
kind: MutatingAdmissionPolicyBinding
apiVersion: admissionregistration.k8s.io/v1
spec: { policyName: a }
---
kind: MutatingWebhookConfiguration
apiVersion: admissionregistration.k8s.io/v1
webhooks:
  - name: a.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 1
    clientConfig: { url: 'https://example.com/a' }
---
kind: ValidatingAdmissionPolicy
apiVersion: admissionregistration.k8s.io/v1
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - { apiGroups: [example.com], apiVersions: [v1], resources: [things], operations: [CREATE] }
  validations: [{ expression: 'true' }]
---
kind: ValidatingAdmissionPolicyBinding
apiVersion: admissionregistration.k8s.io/v1
spec: { policyName: a, validationActions: [Deny] }
---
kind: ValidatingWebhookConfiguration
apiVersion: admissionregistration.k8s.io/v1
---
kind: CustomResourceDefinition
apiVersion: apiextensions.k8s.io/v1
metadata: { name: things.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: things, singular: thing, kind: Thing, listKind: ThingList }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties:
                size: { type: integer, minimum: 0, default: 0, enum: [0, 1] }
                names: { type: array, items: { type: string } }
                map: { type: object, additionalProperties: { type: string } }
---
kind: PriorityClass
apiVersion: scheduling.k8s.io/v1
value: 0
---
kind: Lease
apiVersion: coordination.k8s.io/v1
spec: { holderIdentity: a, leaseDurationSeconds: 15, renewTime: '2026-01-01T00:00:00.000001Z' }
---
kind: RuntimeClass
apiVersion: node.k8s.io/v1
handler: a
overhead: { podFixed: { cpu: 10m } }
---
kind: EndpointSlice
apiVersion: discovery.k8s.io/v1
addressType: IPv4
endpoints: [{ addresses: [10.1.1.1], conditions: { ready: false } }]
ports: [{ port: 80, name: '' }]
---
kind: DeviceClass
apiVersion: resource.k8s.io/v1
spec: { selectors: [{ cel: { expression: 'true' } }] }
---
kind: ResourceClaim
apiVersion: resource.k8s.io/v1
spec: { devices: { requests: [{ name: a, exactly: { deviceClassName: a.example.com } }] } }
---
kind: ResourceClaimTemplate
apiVersion: resource.k8s.io/v1
spec:
  spec: { devices: { requests: [{ name: a, exactly: { deviceClassName: a.example.com } }] } }
---
kind: ResourceSlice
apiVersion: resource.k8s.io/v1
spec:
  driver: a.example.com
  nodeName: n
  pool: { name: p, generation: 0, resourceSliceCount: 1 }
  devices: [{ name: d, attributes: { model: { string: x }, size: { int: 0 } } }]
---
kind: FlowSchema
apiVersion: flowcontrol.apiserver.k8s.io/v1
spec:
  priorityLevelConfiguration: { name: global-default }
  rules:
    - subjects: [{ kind: User, user: { name: a } }]
      nonResourceRules: [{ verbs: [get], nonResourceURLs: [/a] }]
---
kind: PriorityLevelConfiguration
apiVersion: flowcontrol.apiserver.k8s.io/v1
spec:
  type: Limited
  limited: { nominalConcurrencyShares: 0, limitResponse: { type: Reject } }
