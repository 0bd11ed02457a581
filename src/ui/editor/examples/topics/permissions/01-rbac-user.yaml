# Role and RoleBinding: a user who may only scale
#
# Click the RoleBinding, then “Act as”. Scaling `shop` works, but deleting it is forbidden.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: scaler
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list]
  - apiGroups: [apps]
    resources: [deployments/scale]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: jane-scales
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: scaler
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: jane
