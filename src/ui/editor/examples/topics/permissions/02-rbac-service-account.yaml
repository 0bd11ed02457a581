# ServiceAccount: RBAC for a pod that calls the API
#
# The pod's log shows 200 for pods and 403 for secrets. Add `secrets` to the Role's resources and
# apply.

apiVersion: v1
kind: ServiceAccount
metadata:
  name: lister
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pod-lister
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: lister
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pod-lister
subjects:
  - kind: ServiceAccount
    name: lister
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lister
spec:
  replicas: 1
  selector:
    matchLabels:
      app: lister
  template:
    metadata:
      labels:
        app: lister
    spec:
      serviceAccountName: lister
      containers:
        - name: curl
          image: curlimages/curl:8.11.1
          workingDir: /var/run/secrets/kubernetes.io/serviceaccount
          command:
            - sh
            - -c
            - |
              api=https://kubernetes.default.svc/api/v1/namespaces/default
              while true; do
                for resource in pods secrets; do
                  curl -s -o /dev/null -w "$resource: %{http_code}\n" \
                    --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
                    $api/$resource
                done
                sleep 5
              done
