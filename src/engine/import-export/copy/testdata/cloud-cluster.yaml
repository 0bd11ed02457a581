# A small cloud cluster in three zones, with something awkward in nearly every object.
apiVersion: v1
kind: List
items:
  - &node
    apiVersion: v1
    kind: Node
    metadata:
      name: ip-10-0-1-1.ec2.internal
      labels:
        kubernetes.io/hostname: ip-10-0-1-1.ec2.internal
        kubernetes.io/os: linux
        topology.kubernetes.io/region: us-east-1
        topology.kubernetes.io/zone: us-east-1a
    spec: { providerID: 'aws:///us-east-1a/i-01' }
    status: &readyNode
      capacity: { cpu: '2', memory: 8Gi, pods: '29' }
      allocatable: { cpu: 1930m, memory: 7Gi, pods: '29' }
      conditions: [{ type: Ready, status: 'True' }]
  - <<: *node
    metadata:
      name: ip-10-0-2-1.ec2.internal
      labels:
        kubernetes.io/hostname: ip-10-0-2-1.ec2.internal
        kubernetes.io/os: linux
        topology.kubernetes.io/zone: us-east-1b
  - <<: *node
    metadata:
      name: ip-10-0-3-1.ec2.internal
      labels:
        kubernetes.io/hostname: ip-10-0-3-1.ec2.internal
        kubernetes.io/os: linux
        topology.kubernetes.io/zone: us-east-1c
  - <<: *node
    metadata:
      name: ip-10-0-3-2.ec2.internal
      labels:
        kubernetes.io/hostname: ip-10-0-3-2.ec2.internal
        kubernetes.io/os: linux
        topology.kubernetes.io/zone: us-east-1c
    spec:
      taints: [{ key: node.kubernetes.io/unreachable, effect: NoExecute }]
    status:
      <<: *readyNode
      conditions: [{ type: Ready, status: Unknown }]

  # The pods are older than the Pod Security level and the quota, which would refuse them.
  - apiVersion: v1
    kind: Namespace
    metadata: { name: legacy, labels: { pod-security.kubernetes.io/enforce: restricted } }
  - apiVersion: v1
    kind: ResourceQuota
    metadata: { name: none, namespace: legacy }
    spec: { hard: { pods: '0' } }
  - apiVersion: v1
    kind: Pod
    metadata: { name: debug, namespace: legacy }
    spec:
      nodeName: ip-10-0-2-1.ec2.internal
      restartPolicy: Never
      containers: [{ name: shell, image: busybox, command: [/opt/tool], imagePullPolicy: Never }]
    status: &ready
      phase: Running
      conditions: [{ type: Ready, status: 'True' }]

  # A private image with a digest, every kind of probe, and references that the file lacks.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: &web
          schedulerName: bin-packer
          serviceAccountName: web
          priorityClassName: important
          readinessGates: [{ conditionType: target-health.elbv2.k8s.aws/web }]
          securityContext: { runAsNonRoot: true }
          volumes:
            - { name: vault, csi: { driver: secrets-store.csi.k8s.io } }
            - { name: socket, hostPath: { path: /run/agent.sock, type: Socket } }
          initContainers:
            - name: migrate
              image: &private registry.corp.internal/web@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
              command: [sh, -c, 'until nc -z elsewhere 5432; do sleep 1; done']
              ports: [{ containerPort: 9000 }]
            - name: proxy
              image: registry.corp.internal/proxy:2
              restartPolicy: Always
              startupProbe: { grpc: { port: 15021 }, periodSeconds: 1 }
          containers:
            - name: web
              image: *private
              fieldOfALaterVersion: true
              resources: { requests: { cpu: 300m } }
              env: [{ name: TOKEN, valueFrom: { secretKeyRef: { name: api, key: token } } }]
              volumeMounts: [{ name: vault, mountPath: /usr/local/bin }, { name: socket, mountPath: /s }]
              readinessProbe: { httpGet: { port: 8443, scheme: HTTPS, path: /up }, periodSeconds: 2 }
              livenessProbe: { exec: { command: [sh, -c, 'exit 1'] }, periodSeconds: 2 }
    status: { replicas: 2, readyReplicas: 2 }
  - &webPod
    apiVersion: v1
    kind: Pod
    metadata: &webMetadata
      name: web-5d8f7c9b6d-aaaaa
      namespace: shop
      labels: { app: web, pod-template-hash: 5d8f7c9b6d }
      ownerReferences:
        - { apiVersion: apps/v1, kind: ReplicaSet, name: web-5d8f7c9b6d, uid: a, controller: true }
    spec: { <<: *web, priority: 1000, nodeName: ip-10-0-1-1.ec2.internal }
    status: *ready
  - <<: *webPod
    metadata: { <<: *webMetadata, name: web-5d8f7c9b6d-bbbbb }
    spec: { <<: *web, priority: 1000, nodeName: ip-10-0-2-1.ec2.internal }
  - apiVersion: v1
    kind: Service
    metadata: { name: web, namespace: shop }
    spec:
      type: LoadBalancer
      clusterIP: 172.20.4.7
      clusterIPs: [172.20.4.7]
      selector: { app: web }
      ports: [{ port: 80, targetPort: 8080, nodePort: 8080 }]
  - apiVersion: autoscaling/v2beta2
    kind: HorizontalPodAutoscaler
    metadata: { name: web, namespace: shop }
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
      minReplicas: 1
      maxReplicas: 5
    status: { currentReplicas: 2, desiredReplicas: 2 }

  # An operator's StatefulSet of a known image, with zonal volumes and a pod on the lost Node.
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: databases.example.com }
    spec:
      group: example.com
      scope: Namespaced
      names: { plural: databases, singular: database, kind: Database }
      conversion:
        strategy: Webhook
        webhook:
          conversionReviewVersions: [v1]
          clientConfig: { service: { namespace: operator, name: convert } }
      versions:
        - name: v1
          served: true
          storage: true
          schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: db, namespace: shop, finalizers: [example.com/backup] }
    spec: { instances: 2 }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: Database, name: db, uid: b, controller: true }
    spec:
      replicas: 2
      serviceName: db
      selector: { matchLabels: { app: db } }
      template:
        metadata: { labels: { app: db } }
        spec: &db
          containers:
            - name: postgres
              image: postgres:17
              envFrom: [{ secretRef: { name: db } }]
              volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
              readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 2 }
      volumeClaimTemplates:
        - metadata: { name: data }
          spec: &claim
            accessModes: [ReadWriteOnce]
            storageClassName: gp3
            resources: { requests: { storage: 2Ti } }
    status: { replicas: 2, readyReplicas: 1, updateRevision: db-7c6d }
  - apiVersion: v1
    kind: Pod
    metadata: &dbMetadata
      name: db-0
      namespace: shop
      labels: { app: db, controller-revision-hash: db-7c6d }
      ownerReferences:
        - { apiVersion: apps/v1, kind: StatefulSet, name: db, uid: c, controller: true }
    spec:
      <<: *db
      nodeName: ip-10-0-1-1.ec2.internal
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data-db-0 } }]
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { <<: *dbMetadata, name: db-1, deletionTimestamp: '2026-03-01T10:00:00Z' }
    spec:
      <<: *db
      nodeName: ip-10-0-3-2.ec2.internal
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data-db-1 } }]
    status: { phase: Running }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      namespace: shop
      annotations:
        kubectl.kubernetes.io/last-applied-configuration: '{"stringData":{"password":"swordfish"}}'
    data: { password: c3dvcmRmaXNo }
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: { name: gp3, annotations: { storageclass.kubernetes.io/is-default-class: 'true' } }
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data-db-0, namespace: shop }
    spec: { <<: *claim, volumeName: pvc-0 }
    status: { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: pvc-0 }
    spec:
      accessModes: [ReadWriteOnce]
      capacity: { storage: 2Ti }
      storageClassName: gp3
      csi: { driver: ebs.csi.aws.com, volumeHandle: vol-0 }
      nodeAffinity:
        required:
          nodeSelectorTerms:
            - matchExpressions:
                - { key: topology.kubernetes.io/zone, operator: In, values: [us-east-1a] }

  # Pods that aren't ready, without their controllers.
  - apiVersion: v1
    kind: Pod
    metadata:
      name: mailer-abc-ccccc
      namespace: shop
      labels: { app: mailer }
      ownerReferences:
        - { apiVersion: apps/v1, kind: ReplicaSet, name: mailer-abc, uid: d, controller: true }
    spec:
      nodeName: ip-10-0-3-1.ec2.internal
      containers: [{ name: mailer, image: 'nginx:1.27' }]
    status:
      phase: Running
      containerStatuses:
        - name: mailer
          restartCount: 9
          state: { waiting: { reason: CrashLoopBackOff } }
          lastState: { terminated: { exitCode: 3 } }
  - apiVersion: v1
    kind: Pod
    metadata: { name: typo, namespace: shop }
    spec:
      nodeName: ip-10-0-3-1.ec2.internal
      containers: [{ name: app, image: 'ghcr.io/acme/app:2.0' }]
    status:
      phase: Pending
      containerStatuses: [{ name: app, state: { waiting: { reason: ImagePullBackOff } } }]
  - apiVersion: v1
    kind: Pod
    metadata: { name: warming, namespace: shop }
    spec:
      nodeName: ip-10-0-3-1.ec2.internal
      containers: [{ name: app, image: 'ghcr.io/acme/app:1.0' }]
    status: { phase: Running }

  # This pod fits only if the room of the system pods below is forgotten.
  - apiVersion: v1
    kind: Pod
    metadata: { name: large, namespace: shop }
    spec:
      nodeSelector: { topology.kubernetes.io/zone: us-east-1c }
      containers: [{ name: app, image: 'ghcr.io/acme/app:1.0', resources: { requests: { cpu: 1800m } } }]
    status: { phase: Pending }
  - apiVersion: v1
    kind: Pod
    metadata: { name: aws-node-ddddd, namespace: kube-system }
    spec:
      nodeName: ip-10-0-3-1.ec2.internal
      containers: [{ name: cni, image: cni, resources: { requests: { cpu: 200m } } }]
    status: *ready

  # A DaemonSet without its pods, whose selector also matches the pods of web.
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: agent, namespace: shop }
    spec:
      selector: { matchExpressions: [{ key: app, operator: Exists }] }
      template:
        metadata: { labels: { app: agent } }
        spec: { containers: [{ name: agent, image: 'redis:7', args: [/etc/missing.conf] }] }
    status: { desiredNumberScheduled: 3, numberReady: 3 }

  - apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingWebhookConfiguration
    metadata: { name: injector }
