# Projected token: valid for one audience
#
# The pod's log shows 401, because its token is for `vault`. Remove the `audience` line and apply:
# the API server accepts the token.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: vault-client
spec:
  replicas: 1
  selector:
    matchLabels:
      app: vault-client
  template:
    metadata:
      labels:
        app: vault-client
    spec:
      volumes:
        - name: token
          projected:
            sources:
              - serviceAccountToken:
                  audience: vault
                  expirationSeconds: 600
                  path: token
      containers:
        - name: curl
          image: curlimages/curl:8.11.1
          volumeMounts:
            - name: token
              mountPath: /vault
          command:
            - sh
            - -c
            - |
              ca=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt
              while true; do
                curl -s -o /dev/null -w "%{http_code}\n" --cacert $ca \
                  -H "Authorization: Bearer $(cat /vault/token)" \
                  https://kubernetes.default.svc/api
                sleep 5
              done
