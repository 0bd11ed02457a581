# check: kubectl exec ds/inventory -- kubectl get configmaps -o name | grep -q configmap/
apiVersion: v1
kind: ServiceAccount
metadata: { name: inventory }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader }
rules: [{ apiGroups: [''], resources: [configmaps], verbs: [list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: inventory-reads }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
subjects: [{ kind: ServiceAccount, name: inventory, namespace: NAMESPACE }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: inventory }
spec:
  selector: { matchLabels: { app: inventory } }
  template:
    metadata: { labels: { app: inventory } }
    spec:
      serviceAccountName: inventory
      nodeSelector: { kubernetes.io/hostname: master-1 }
      tolerations:
        - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
      containers:
        - name: kubectl
          image: bitnami/kubectl:1.33
          command: [sh, -c, 'while true; do kubectl get configmaps; sleep 30; done']
