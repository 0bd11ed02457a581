# ImagePullBackOff: an image tag that doesn't exist
#
# The pull fails with ErrImagePull, then backs off. Change the tag to `1.27` and apply.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: typo
spec:
  replicas: 1
  selector:
    matchLabels:
      app: typo
  template:
    metadata:
      labels:
        app: typo
    spec:
      containers:
        - name: nginx
          image: nginx:no-such-tag
